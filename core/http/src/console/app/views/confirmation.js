// A write that is confirmed with a reason. The page owns the dialog, so it stays open if its row or button disappears.
import { h, useState } from '../preact.js';
import { refresh, send } from '../api.js';
import { Problem } from '../problem.js';
import { Dialog, forceBox, reasonField, row } from '../ui.js';
import { useWork } from '../work.js';

/**
 * @typedef {object} Request
 * @property {string} title
 * @property {string} effect a sentence that names what it is about
 * @property {string} subject what the page compares to find out whether the request still applies
 * @property {string} method
 * @property {string} path
 * @property {Query} [query]
 */

/**
 * Returns a function that opens the dialog, and the dialog. With a typed reason, it is open again when the user returns to the page.
 * @param {string} page its address
 * @param {string} title of the reason, for the list of unfinished work
 * @param {(request: Request) => string | undefined} obstacleTo says why it cannot be done any more
 * @returns {[(request: Request) => void, Children]}
 */
export function useConfirmation(page, title, obstacleTo) {
    const [typed, keep] = useWork(page, title, /** @type {{request?: Request, because: string}} */ ({ because: '' }));
    const [request, ask] = useState(typed.request);
    const [force, setForce] = useState(/** @type {boolean | undefined} */ (undefined)); // offered once a check has refused it
    if (!request) {
        return [ask, null];
    }
    const { because } = typed;
    const onClose = () => {
        keep();
        ask(undefined);
        setForce(undefined);
    };
    const onSubmit = async () => {
        const { path, method, query } = request;
        try {
            refresh((await send('Written', path, { method, query: { ...query, because, force: force || undefined } })).position);
        } catch (error) {
            refresh();
            if (Problem.is(error, 'breaking-write')) {
                setForce(false);
            }
            throw Problem.isOutcomeUnknown(error)
                ? new Error('It is unknown whether this was done. Close this: the page shows it as soon as a node answers.')
                : error;
        }
    };
    const dialog = h(
        Dialog,
        { title: request.title, action: 'Confirm', onSubmit, onClose, isTyped: Boolean(because), obstacle: obstacleTo(request) },
        h('p', null, request.effect),
        reasonField(because, (text) => keep(text ? { request, because: text } : undefined)),
        force !== undefined && row(forceBox(force, setForce)),
    );
    return [ask, dialog];
}
