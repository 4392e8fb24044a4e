// What the checks of a write have found, with advice for the console in the place of the node's advice for a shell.
import { muted, note } from './ui.js';
import { reworded, withoutCommands } from './words.js';

/** By the codes of reference/checks.md. @type {Record<string, string>} */
const ADVICE = {
    'broken-list': 'Edit the list as a whole. Its items are numbered from 0 without a gap, and no other key has its name.',
    'hidden-list': 'Override the list as a whole, with all items that it needs.',
    'list-as-key': 'Use Remove in the row of the list.',
    'list-edit': 'Edit the list as a whole.',
    placeholder: 'If that is no placeholder, edit the value and tick “It has no placeholder”, or write $${ for each ${.',
    plaintext: 'Write it into the sealed namespace, or have this one sealed first. Force it only if plaintext is intended.',
    'sealed-text': 'Type the plaintext, in a sealed namespace.',
    'flag-type': 'Correct the value under Browse or Flags.',
    'flag-rules': 'Edit the flag: its editor points at the mistake.',
    'flag-list': 'Add or correct the list that the flag names.',
    'flag-switched-on': 'If it must stay off, use Switch off under Flags.',
    'parent-rule': 'Correct the value, or have this namespace given its own rule for the key.',
    'uncovered-value': 'Set a value that fits, instead of removing the key.',
    'pending-change': 'Correct the draft, or first end the other change under Pending or Rollouts.',
    'scheduled-overwrite': 'If that is outdated, cancel it under Pending.',
    'key-spelling': 'Edit the key that is there already, or give the new one another name.',
    'namespace-name': 'Make the change in a namespace with a name like prod/orders.',
};

/** @param {{code?: string, message: string}} finding */
export const findingText = ({ code = '', message }) => reworded(Object.hasOwn(ADVICE, code) ? withoutCommands(message) : message);

/** @param {'bad' | 'warn'} tone @param {{code?: string, message: string}} finding */
export function findingNote(tone, { code = '', message }) {
    const advice = Object.hasOwn(ADVICE, code) && ADVICE[code];
    const text = findingText({ code, message });
    return note(tone, tone === 'bad' ? `Refused: ${text} [${code}]` : text, advice && muted(advice));
}
