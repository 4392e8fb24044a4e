// Edits a namespace as text. The node finds what was changed, and only that goes into the draft.
import { h, useEffect, useState } from '../preact.js';
import { changes, send, useMissingGrant } from '../api.js';
import { addToDraft, draftOf, orderOf } from '../draft.js';
import { storageKey } from '../session.js';
import { Form, all, area, button, go, loaded, muted, note, row, submit } from '../ui.js';
import { pathTitle } from './tree.js';

/** @param {import('../ui.js').ViewProps} props */
export function TextEditor({ at: { ns, format = 'yaml' } }) {
    const stored = storageKey(`work:${format}:${ns}`);
    /** @typedef {Api['Text'] & {edited?: string}} Edit */
    const [state, setState] = useState(
        /** @type {{data?: Edit, error?: Error}} */ ({ data: JSON.parse(sessionStorage.getItem(stored) ?? 'null') }),
    );
    const missing = useMissingGrant([ns]);
    useEffect(() => {
        // a text that is being edited does not follow changes
        if (!state.data) {
            const body = { format, changes: draftOf(ns), order: orderOf(ns)?.order };
            send('Text', 'texts/-', { query: { namespaceName: ns }, body }).then(
                (data) => setState((old) => (old.data ? old : { data })),
                (error) => setState({ error }),
            );
        }
    }, [changes.use()]);

    /** It is stored, since the login may expire meanwhile. @param {Edit} data */
    function keep(data) {
        setState({ data });
        sessionStorage.setItem(stored, JSON.stringify(data));
    }

    /** @param {string} view */
    function leave(view) {
        sessionStorage.removeItem(stored);
        go(view, { ns });
    }

    /** @param {Edit} edit */
    async function add({ text, edited = text, position }) {
        const found = await send('TextChanges', 'text-changes', {
            query: { masked: false },
            body: { format, before: text, after: edited },
        });
        addToDraft(Object.entries(found.changes).map(([key, value]) => ({ namespace: ns, key, value, base: position })));
        if (found.order) {
            const moves = found.moves || orderOf(ns)?.moves;
            addToDraft([{ namespace: ns, key: '', value: '', base: position, order: found.order, moves }]);
        }
        leave('draft');
    }

    return all(
        pathTitle(ns, 'Edit '),
        missing && note('info', `Read only: ${missing}.`),
        loaded({ ...state, reveal() {} }, (edit) =>
            h(
                Form,
                { onSubmit: () => add(edit) },
                area(`Its own values as ${format}`, {
                    rows: 20,
                    value: edit.edited ?? edit.text,
                    onInput: (event) => keep({ ...edit, edited: event.currentTarget.value }),
                }),
                muted('Leave a mask such as <hidden-1> as it is to keep that secret. Comments are not stored.'),
                row(
                    submit('Add to the draft', Boolean(missing)),
                    button('Discard this text', () => leave('browse')),
                ),
            ),
        ),
    );
}
