// Finds a text in the names of namespaces, in keys, values and descriptions.
import { h } from '../preact.js';
import { useApi } from '../reading.js';
import { covers, root } from '../proposals/names.js';
import { all, link, loaded, note, table } from '../ui.js';
import { keyName, value } from '../values.js';
import { description } from './description.js';

const MATCHES_MAX = 200;

/** KeySearch.OTHER_MATCHES_MAX */
const OTHER_MATCHES_MAX = 50;

/** @param {import('../ui.js').ViewProps} props */
export function Search({ at }) {
    const text = at.text?.trim();
    const found = useApi('Matches', text ? 'searches' : '', { query: { first: MATCHES_MAX, pageBytes: 1_000_000 }, body: { text } });
    if (!text) {
        return all(h('h1', null, 'Search'), h('p', { class: 'empty' }, 'Type a part of a namespace, key, value or description above.'));
    }
    return all(
        h('h1', null, `Search for “${text}”`),
        loaded(found, ({ matches, next, matchingNamespaces = [], matchingDescriptions: described = [] }) => {
            const names = matchingNamespaces.filter((name) => !root || !covers(root, name));
            const isCut =
                next || matches.length === MATCHES_MAX || [matchingNamespaces.length, described.length].includes(OTHER_MATCHES_MAX);
            const parts = [
                part(
                    'Namespaces',
                    ['Namespace'],
                    names.map((ns) => [link(ns, 'browse', { ns })]),
                ),
                part(
                    'Keys and values',
                    ['Namespace', 'Key', 'Value'],
                    matches.map((match) => [
                        link(match.namespace, 'browse', { ns: match.namespace, filter: match.key }),
                        h('code', null, match.key),
                        value(match.key, match.value, (key) => found.reveal(key, match.namespace)),
                    ]),
                ),
                part(
                    'Descriptions',
                    ['Namespace', 'Key', 'Description'],
                    described.map((each) => [
                        // the key may be a pattern or a list
                        link(each.layer, 'browse', { ns: each.layer, filter: each.key.split(/[*[]/)[0] || null }),
                        keyName(each.key),
                        description(each, each.layer),
                    ]),
                ),
            ];
            return [
                parts.some(Boolean)
                    ? parts
                    : h('p', { class: 'empty' }, 'Nothing that you may read has this text. Secrets are not searched.'),
                isCut && note('info', 'These are only the first matches. Search for a longer text.'),
            ];
        }),
    );
}

/** @param {string} title @param {string[]} titles @param {Children[][]} rows */
const part = (title, titles, rows) => rows.length > 0 && all(h('h2', null, title), table(titles, rows));
