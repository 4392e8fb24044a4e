package dev.confab.internal.schema;

import dev.confab.internal.access.ApiAccess;
import dev.confab.schema.RuleSyntaxException;

/** Makes each {@link RuleSyntaxException} that a reader throws. */
public interface RuleSyntaxExceptionAccess {

    ApiAccess<RuleSyntaxExceptionAccess> EXCEPTION = ApiAccess.to(RuleSyntaxException.class);

    RuleSyntaxException create(String text, int position, String expected);
}
