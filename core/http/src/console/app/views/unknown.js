// Says that a namespace may be mistyped, or only looks like another one.
import { useReading } from '../reading.js';
import { exists, trimmed } from '../naming.js';
import { link, loaded, note } from '../ui.js';

/**
 * Whether the namespace has never had a key, has none below it, and no running application reports it.
 * @param {string} ns @param {import('./layers.js').Layers} layering @param {boolean} mayBe false if the page has seen one of its keys
 */
export function useIsUnknown(ns, { running }, mayBe) {
    const isAsked = mayBe && running?.lists.length === 0;
    return useReading(JSON.stringify([ns, isAsked]), isAsked ? () => exists(ns) : undefined).data === false;
}

/** @param {string} ns @param {boolean} isUnknown */
export function nameNotice(ns, isUnknown) {
    const usual = trimmed(ns);
    if (isUnknown) {
        return note(
            'warn',
            `The namespace ${ns} is unknown: it has no keys, and no running application reports it. Check the name, or save a key to create it.`,
        );
    }
    return (
        usual &&
        usual !== ns &&
        note(
            'warn',
            `“${ns}” has a stray space or slash, so it is another namespace than `,
            link(usual, 'browse', { ns: usual }),
            '. ',
            link('Compare them', 'compare', { from: ns, to: usual }),
        )
    );
}

/** Explains an empty answer, which is the same for a mistyped name. @param {{ns: string, children?: Children}} props */
export function IfKnown({ ns, children }) {
    return loaded(
        useReading(ns, async () => ({ isKnown: await exists(ns) })),
        ({ isKnown }) =>
            isKnown ? children : note('warn', `There is no namespace ${ns}. Check its name, or `, link('browse', 'browse'), '.'),
    );
}
