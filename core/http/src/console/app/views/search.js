import { h } from '../preact.js';
import { useApi } from '../api.js';
import { all, link, loaded, note, table } from '../ui.js';
import { value } from '../values.js';

const MATCHES_MAX = 200;

/** @param {import('../ui.js').ViewProps} props */
export function Search({ at: { text = '' } }) {
    const found = useApi('Matches', 'searches', { query: { first: MATCHES_MAX, pageBytes: 1_000_000 }, body: { text } });
    return all(
        h('h1', null, `Search for “${text}”`),
        loaded(found, ({ matches, next }) => [
            table(
                ['Namespace', 'Key', 'Value'],
                matches.map((match) => [
                    link(match.namespace, 'browse', { ns: match.namespace, filter: match.key }),
                    h('code', null, match.key),
                    value(match.key, match.value, (key) => found.reveal(key, match.namespace)),
                ]),
                'Nothing that you may read has this text. Secrets are not searched.',
            ),
            (next || matches.length === MATCHES_MAX) && note('info', 'These are only the first matches. Search for a longer text.'),
        ]),
    );
}
