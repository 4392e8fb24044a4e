package dev.confab.internal.gossip.transport;

import dev.confab.gossip.transport.Tls;
import dev.confab.internal.access.ApiAccess;
import dev.confab.internal.gossip.transport.tls.TlsFiles;

/** What the transport needs of {@link Tls}. */
public interface TlsAccess {

    ApiAccess<TlsAccess> TLS = ApiAccess.to(Tls.class);

    TlsFiles files(Tls tls);

    VoterNames voters(Tls tls);
}
