// Edits one value into the draft. A masked or cut text never gets into the field, so it cannot be saved.
import { h, useState } from '../preact.js';
import { wholeValue } from '../api.js';
import { choiceField, choicesOf, withoutDescriptions } from '../choices.js';
import { addToDraft } from '../draft.js';
import { Dialog, button, field, muted, note, row } from '../ui.js';
import { ENTER_HINT, isHidden, isOneLine, isSealed, valueArea } from '../values.js';
import { description } from './description.js';
import { DraftTrial, examples, flagOf } from './flag-rules.js';

/**
 * @typedef {{namespace: string, base: string, seen: import('../draft.js').Change[]}} Origin
 * @typedef {Origin & {entry?: Api['Entry'], key: string, text?: string, isEscaped?: boolean, description?: Api['Description']}} KeyEdit
 */

/** @param {{edit: KeyEdit, layer?: string[], isTyped: boolean, onChange: (edit: KeyEdit) => void, onClose: () => void}} props */
export function KeyEditor({ edit, layer, isTyped, onChange, onClose }) {
    const { entry, key } = edit;
    const isPartial = Boolean(entry && (entry.cut || isHidden(entry.value) || isSealed(entry.value)));
    const drafted = edit.seen[0]?.value ?? undefined;
    const [whole, setWhole] = useState(isPartial || edit.seen[0]?.mask ? undefined : (drafted ?? entry?.value ?? ''));
    const [error, setError] = useState('');
    const text = edit.text ?? whole ?? '';
    const stored = edit.isEscaped ? text.split('${').join('$${') : text;
    const flag = flagOf(key.trim());
    const [isFree, setFree] = useState(false);
    const choices = isFree || whole === undefined ? [] : choicesOf(entry?.rule);
    /** @param {string} typed */
    const setText = (typed) => onChange({ ...edit, text: typed });
    const load = async () => {
        if (isTyped) {
            onChange({ ...edit, text: undefined });
        }
        setWhole(drafted ?? (await wholeValue(entry?.layer ?? '', key)));
    };
    /** A phone has no Shift+Enter. */
    const addLine = () => {
        setText(`${text}\n`);
        document.querySelector('textarea')?.focus();
    };
    return h(
        Dialog,
        {
            title: entry?.key ?? 'Add a key',
            action: 'Add to the draft',
            isTyped,
            onClose,
            onSubmit: () => addToDraft(edit, [{ key: entry?.key ?? key.trim(), value: stored }]),
        },
        !entry && field('Key', { required: true, value: key, onInput: (event) => onChange({ ...edit, key: event.currentTarget.value }) }),
        choices.length > 0
            ? [choiceField(choices, text, setText), row(button('Type a value', () => setFree(true), { class: 'small' }))]
            : [
                  valueArea('Value', text, setText, { rows: 4, required: whole === undefined }),
                  isOneLine(text) && row(muted(ENTER_HINT), button('Add a line', addLine, { class: 'small' })),
              ],
        text.includes('${') &&
            h(
                'label',
                null,
                h('input', {
                    type: 'checkbox',
                    checked: edit.isEscaped,
                    onChange: () => onChange({ ...edit, isEscaped: !edit.isEscaped }),
                }),
                'It has no placeholder: store each ${ as $${',
            ),
        flag && choices.length === 0 && row(examples()),
        flag && text && h(DraftTrial, { ns: edit.namespace, layer, name: flag, text: stored }),
        muted(withoutDescriptions(entry?.rule)),
        description(edit.description, edit.namespace),
        entry &&
            whole === undefined &&
            !text &&
            (isSealed(entry.value) && drafted === undefined
                ? muted('The present value is sealed. It can be replaced, but not shown.')
                : button(`Begin with the ${drafted === undefined ? 'present' : 'draft’s'} value`, () =>
                      load().catch((failure) => setError(failure.message)),
                  )),
        error && note('bad', error),
    );
}
