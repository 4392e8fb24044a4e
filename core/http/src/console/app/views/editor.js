// The one dialog in which a namespace's keys, lists and descriptions are edited. It belongs to the page, so it outlasts its row.
import { h, useState } from '../preact.js';
import { address } from '../ui.js';
import { useWork } from '../work.js';
import { DescriptionEditor } from './description.js';
import { KeyEditor } from './key.js';
import { ListEditor } from './list.js';

/** @typedef {import('./key.js').KeyEdit | import('./list.js').ListEdit | import('./description.js').DescriptionEdit} Edit */

/** Returns the open dialog, and a function that opens one. @param {string} ns @param {import('./layers.js').Layers} layering @returns {[Children, (edit: Edit) => void]} */
export function useEditor(ns, { layer }) {
    const [opened, open] = useState(/** @type {Edit | null} */ (null));
    const [edit, onChange] = useWork(address('browse', { ns }), `an edit in ${ns}`, opened);
    const onClose = () => {
        onChange();
        open(null);
    };
    const props = { isTyped: edit !== opened, onChange, onClose };
    /** @param {Edit} edit */
    function dialog(edit) {
        if ('described' in edit) {
            return h(DescriptionEditor, { ...props, edit });
        }
        return 'items' in edit ? h(ListEditor, { ...props, edit }) : h(KeyEditor, { ...props, edit, layer });
    }
    return [edit && dialog(edit), (next) => open((old) => old ?? next)];
}
