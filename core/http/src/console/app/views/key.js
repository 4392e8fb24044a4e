// Edits one value into the draft. A masked or cut text never gets into the field, so it cannot be saved.
import { h, useState } from '../preact.js';
import { wholeValue } from '../api.js';
import { addToDraft, draft } from '../draft.js';
import { Dialog, area, button, field, muted, note } from '../ui.js';
import { isHidden, isSealed } from '../values.js';

/** @param {{namespace: string, entry?: Api['Entry'], base: string, onClose: () => void}} props */
export function KeyEditor({ namespace, entry, base, onClose }) {
    const isPartial = Boolean(entry && (entry.cut || isHidden(entry.value) || isSealed(entry.value)));
    const drafted = draft.value.find((change) => change.namespace === namespace && change.key === entry?.key)?.value;
    const [text, setText] = useState(isPartial ? '' : (drafted ?? entry?.value ?? ''));
    const [error, setError] = useState('');
    const load = () => entry && wholeValue(entry.layer, entry.key).then(setText, (failure) => setError(failure.message));
    // A browser gives every line break of a field as LF.
    const input = area('Value', {
        rows: 4,
        value: text,
        required: isPartial,

        onInput: ({ currentTarget }) => setText(text.includes('\r\n') ? currentTarget.value.replaceAll('\n', '\r\n') : currentTarget.value),
    });
    return h(
        Dialog,
        {
            title: entry?.key ?? 'Add a key',
            action: 'Add to the draft',
            onClose,
            onSubmit: ({ key }) => addToDraft([{ namespace, key: entry?.key ?? key.trim(), value: text, base }]),
        },
        !entry && field('Key', { name: 'key', required: true }),
        input,
        muted(entry?.rule),
        entry &&
            isPartial &&
            (isSealed(entry.value)
                ? muted('The present value is sealed. It can be replaced, but not shown.')
                : button('Begin with the present value', load)),
        error && note('bad', error),
    );
}
