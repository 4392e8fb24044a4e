// Overrules refusals by their codes. The console never sends a bare force, which would also overrule what nobody has seen.
import { h } from './preact.js';
import { findingText } from './findings.js';
import { note } from './ui.js';

/** Returns the parameter `force`; an empty one would overrule everything. @param {string[]} codes */
export const forceParameter = (codes = []) => codes.join(',') || undefined;

/** Returns those codes and the codes of the findings, each once. @param {string[]} codes @param {Api['Findings']} findings */
export const withCodesOf = (codes, findings) => [...new Set([...codes, ...findings.map(({ code }) => code)])].sort();

/** @param {string[]} codes @param {boolean} checked @param {(isOn: boolean) => void} onChange */
export const forceBox = (codes, checked, onChange) =>
    h(
        'label',
        null,
        h('input', { type: 'checkbox', checked, onChange: () => onChange(!checked) }),
        `Force it, and overrule only: ${codes.join(', ')}`,
    );

/**
 * Shows an approver the codes that a proposal asks for, and their findings.
 * @param {string[]} codes @param {(Api['Tried'] | undefined)[]} dryRuns with those codes
 */
export function askedForce(codes, dryRuns) {
    const findings = dryRuns.flatMap((tried) => tried?.findings ?? []).filter(({ code }) => codes.includes(code));
    const lines = [...new Set(findings.map((finding) => `${findingText(finding)} [${finding.code}]`))];
    return (
        codes.length > 0 &&
        note(
            'warn',
            h('b', null, 'The proposer asks to force this.'),
            ` An approval overrules only: ${codes.join(', ')}. Its reason in the history ends in “(forced)”.`,
            lines.length > 0 &&
                h(
                    'ul',
                    null,
                    lines.map((line) => h('li', null, line)),
                ),
        )
    );
}
