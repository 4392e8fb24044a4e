// Edits one value into the draft. A masked or cut text never gets into the field, so it cannot be saved.
import { h, useState } from '../preact.js';
import { wholeValue } from '../api.js';
import { choiceField, choicesOf, withoutDescriptions } from '../choices.js';
import { addToDraft, draft, setDraft } from '../draft.js';
import { afterName } from '../lists.js';
import { useApi } from '../reading.js';
import { Dialog, Failure, all, button, field, muted, note, row } from '../ui.js';
import { ENTER_HINT, isHidden, isOneLine, isSealed, valueArea } from '../values.js';
import { description } from './description.js';
import { DraftTrial, PREFIX, examples, flagOf, useSettled } from './flag-rules.js';

/**
 * @typedef {{namespace: string, base: string, seen: import('../draft.js').Change[]}} Origin
 * @typedef {Origin & {entry?: Api['Entry'], key: string, text?: string, isEscaped?: boolean, isFlag?: boolean, description?: Api['Description']}} KeyEdit
 */

/** @param {{edit: KeyEdit, layer?: string[], isTyped: boolean, onChange: (edit: KeyEdit) => void, onClose: () => void}} props */
export function KeyEditor({ edit, layer, isTyped, onChange, onClose }) {
    const { entry, key } = edit;
    const isPartial = Boolean(entry && (entry.cut || isHidden(entry.value) || isSealed(entry.value)));
    const drafted = edit.seen[0]?.value ?? undefined;
    const [whole, setWhole] = useState(isPartial || edit.seen[0]?.mask ? undefined : (drafted ?? entry?.value ?? ''));
    const [error, setError] = useState(/** @type {unknown} */ (null));
    const text = edit.text ?? whole ?? '';
    const stored = edit.isEscaped ? text.split('${').join('$${') : text;
    const flag = flagOf(key.trim());
    const [isFree, setFree] = useState(false);
    const choices = isFree || whole === undefined ? [] : choicesOf(entry?.rule);
    /** @param {string} typed */
    const setText = (typed) => onChange({ ...edit, text: typed });
    const load = async () => {
        setError(null);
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
    function onSubmit() {
        // only a key that exists in the draft alone can be renamed
        const former = entry ? undefined : edit.seen[0]?.key;
        const name = entry || key === former ? key : key.trim();
        if (name === '' || (!entry && name === PREFIX)) {
            throw new Error(name ? `Write the flag’s name${edit.isFlag ? '' : ` after “${PREFIX}”`}.` : 'A key needs more than spaces.');
        } else if (edit.isFlag && !flagOf(name)) {
            throw new Error('The name of a flag cannot have a [, which marks an item of a list.');
        }
        addToDraft(edit, [{ key: name, value: stored }]);
        if (former && former !== name) {
            setDraft(draft.value.filter((change) => change.namespace !== edit.namespace || change.key !== former));
        }
    }
    return h(
        Dialog,
        {
            title: entry?.key ?? edit.seen[0]?.key ?? (edit.isFlag ? 'Add a flag' : 'Add a key'),
            action: 'Add to the draft',
            isTyped,
            onClose,
            onSubmit,
        },
        !entry && h(NewKey, { edit, onChange }),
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
        whole === undefined &&
            !text &&
            (entry && isSealed(entry.value) && drafted === undefined
                ? muted('The present value is sealed. It can be replaced, but not shown.')
                : button(`Begin with the ${drafted === undefined ? 'present' : 'draft’s'} value`, () => load().catch(setError))),
        error !== null && h(Failure, { error }),
    );
}

/** The field for the name of a new key or flag. @param {{edit: KeyEdit, onChange: (edit: KeyEdit) => void}} props */
function NewKey({ edit, onChange }) {
    const { namespace, key, isFlag } = edit;
    const settled = useSettled(key.trim());
    const stored = useApi('StoredList', settled ? 'lists/-' : '', { query: { namespaceName: namespace, name: settled } });
    const keys = Object.keys(stored.data?.values ?? {});
    const spelled = keys.includes(settled) ? settled : keys.find((each) => !afterName(settled, each));
    const respell = button('Use that spelling', () => onChange({ ...edit, key: spelled ?? key }), { class: 'small' });
    /** A whole key may be pasted as a flag's name. @param {string} typed */
    const keyOf = (typed) => (isFlag ? PREFIX + (flagOf(typed.trim()) || typed.trimStart()) : typed);
    return all(
        field(isFlag ? 'Name' : 'Key', {
            required: true,
            value: isFlag ? key.slice(PREFIX.length) : key,
            onInput: (event) => onChange({ ...edit, key: keyOf(event.currentTarget.value) }),
        }),
        spelled &&
            note(
                'warn',
                `${settled} exists here already`,
                spelled === settled ? '. This replaces its value.' : [`, as ${spelled}. `, respell],
            ),
        keys.some((each) => afterName(settled, each).startsWith('[0]')) &&
            note('warn', `${settled} exists here already, as a list. To change its items, use Edit in its row.`),
    );
}
