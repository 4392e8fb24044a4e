// The namespaces as a tree. A branch is read when it is opened.
import { h, useState } from '../preact.js';
import { useApi } from '../reading.js';
import { root } from '../proposals/names.js';
import { address, button, link, loaded } from '../ui.js';

/** @param {{path?: string, after?: string, current: string}} props @returns {Children} */
export function Tree({ path, after, current }) {
    const [showsMore, setShowsMore] = useState(false);
    return loaded(useApi('Tree', 'tree', { query: { in: path, after } }), ({ branches, next }) => [
        h(
            'ul',
            null,
            branches
                .filter((branch) => branch.path !== root)
                .map((branch) => h(Branch, { key: branch.path, branch, name: branch.path.slice(path ? path.length + 1 : 0), current })),
        ),
        next && (showsMore ? h(Tree, { path, after: next, current }) : button('More', () => setShowsMore(true), { class: 'small' })),
    ]);
}

/** @param {{branch: Api['Branch'], name: string, current: string}} props */
function Branch({ branch: { path, hasChildren }, name, current }) {
    const [chosen, choose] = useState(/** @type {boolean | undefined} */ (undefined));
    const isOpen = chosen ?? `${current}/`.startsWith(`${path}/`);
    return h(
        'li',
        null,
        hasChildren &&
            button(isOpen ? '▾' : '▸', () => choose(!isOpen), { class: 'toggle', 'aria-expanded': isOpen, 'aria-label': `Below ${path}` }),
        h('a', { href: address('browse', { ns: path }), 'aria-current': path === current && 'page' }, name || '/'),
        hasChildren && isOpen && h(Tree, { path, current }),
    );
}

/** A path as the title of a view, with a link for each of its beginnings. @param {string} path */
export function pathTitle(path, prefix = '') {
    const segments = path.split('/');
    return h(
        'h1',
        null,
        prefix,
        segments.map((name, i) => [i > 0 && ' / ', link(name, 'browse', { ns: segments.slice(0, i + 1).join('/') })]),
    );
}
