// Edits one namespace at random, is interrupted at random, and compares each save with its preview and with all that was typed.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';

export class RandomEditor {
    /** What the person has added to the draft: `plain`, `json` and the array `hosts`. */
    typed = {};

    count = 0;

    constructor(person, cluster, seed) {
        Object.assign(this, { person, cluster, seed, page: person.page, ns: `random-${seed}` });
    }

    async run(steps) {
        this.stored = { plain: 'a\r\nb\nc\rd', json: '{"password":"hunter2","note":""}', hosts: ['a', 'b', 'c'], other: 'o' };
        await this.cluster.api(`PATCH namespaces/${this.ns}`, { values: flat(this.stored) });
        for (let i = 0; i < steps; i++) {
            await this.pick([this.editPlain, this.editJson, this.editList, this.editText, this.save]).call(this);
        }
        await this.save();
    }

    pick(choices) {
        return choices[createHash('sha256').update(`${this.seed} ${this.count++}`).digest()[0] % choices.length];
    }

    /** Opens a view anew, and returns what the person begins with, and a word to type. */
    async begin(view) {
        await this.person.open((this.view = `${view}?ns=${this.ns}`));
        return { ...structuredClone({ ...this.stored, ...this.typed }), word: `w${this.count}x` };
    }

    async add(typed) {
        await this.interrupt();
        await this.person.click('Add to the draft');
        await this.page.locator('textarea').first().waitFor({ state: 'detached' });
        Object.assign(this.typed, typed);
    }

    async editPlain() {
        const { plain, word } = await this.begin('browse');
        await this.person.click('Edit plain');
        await this.page.locator('textarea').press('Control+Home');
        await this.page.keyboard.type(word);
        await this.add({ plain: word + plain });
    }

    async editJson() {
        const { json, word } = await this.begin('browse');
        const edited = (text) => text.replace('"note":"', `$&${word}`);
        await this.person.click('Edit json');
        await this.page.getByRole('button', { name: 'Begin with' }).click();
        await this.page.waitForFunction(() => document.querySelector('textarea').value);
        await this.person.fill('Value', edited(await this.page.locator('textarea').inputValue()));
        await this.add({ json: edited(json) });
    }

    async editList() {
        const { hosts, word } = await this.begin('browse');
        await this.person.click('Edit hosts', 'Add an item');
        await this.page.locator('textarea').last().fill(word);
        const at = this.pick([...hosts.keys()]);
        const action = this.pick(['Remove', 'Move down']);
        await this.person.click(`${action} item ${at}`);
        hosts.push(word);
        hosts.splice(at, 2, hosts[at + 1], ...(action === 'Remove' ? [] : [hosts[at]]));
        await this.add({ hosts });
    }

    async editText() {
        const { hosts, word } = await this.begin('text');
        const text = await this.page.locator('textarea').inputValue();
        await this.person.fill('Its own values', text.replace(/- "\w+"/, `- ${word}`));
        await this.add({ hosts: [word, ...hosts.slice(1)] });
    }

    interrupt() {
        return this.pick([this.lookElsewhere, this.reload, this.tryToDiscard, this.loseLogin, this.letOthersWrite]).call(this);
    }

    async lookElsewhere() {
        await this.person.open('rollouts');
        await this.person.open(this.view);
    }

    reload() {
        return this.person.answer(/beforeunload/, true, () => this.page.reload());
    }

    async tryToDiscard() {
        if (await this.page.locator('dialog').count()) {
            await this.person.answer(/Discard what you typed/, false, () => this.page.keyboard.press('Escape'));
        }
        await this.person.open('rollouts');
        await this.person.answer(/log out/, false, () => this.page.getByRole('button', { name: 'Log out' }).click());
        await this.person.open(this.view);
    }

    async loseLogin() {
        await this.page.evaluate(async () => (await import('./session.js')).setToken('expired'));
        await this.person.fill('Token', await this.cluster.provider.token('root'));
        await this.person.click('Log in with this token');
    }

    async letOthersWrite() {
        const word = `other${this.count}`;
        Object.assign(this.stored, this.pick([{ other: word }, { plain: word }, { hosts: [...this.stored.hosts, word] }]));
        await this.cluster.api(`PATCH namespaces/${this.ns}`, { values: flat(this.stored) });
        this.isOutdated = true;
    }

    async save() {
        if (Object.keys(this.typed).length === 0) {
            return;
        }
        const { word } = await this.begin('draft');
        await this.person.fill('Reason', word);
        await this.interrupt();
        if (this.isOutdated) {
            await this.person.click('Compare my draft with the new values');
        }
        await this.person.sees('accept this');
        const preview = await this.page.locator('.changes tbody tr').evaluateAll((rows) =>
            rows.map((row) => {
                const after = [...row.querySelectorAll('.new > code, .line:not(.old) > code')].map((code) => code.textContent);
                return [row.cells[0].textContent, after.length > 0 ? after.join('') : undefined];
            }),
        );
        await this.person.click('Save');
        await this.person.sees('Saved as');
        const [commit] = (await this.cluster.api(`GET history/${this.ns}?last=1`)).commits;
        const changed = commit.changes.filter(({ before, after }) => before !== after);
        assert.deepEqual(changed.map(({ key, after }) => [key, after?.replace('"hunter2"', '••••••')]).sort(), preview.sort());
        assert.ok(commit.reason.endsWith(word));
        assert.deepEqual((await this.cluster.api(`GET namespaces/${this.ns}`)).values, flat(Object.assign(this.stored, this.typed)));
        Object.assign(this, { typed: {}, isOutdated: false });
    }
}

const flat = ({ hosts, ...keys }) => ({ ...keys, ...Object.fromEntries(hosts.map((host, i) => [`hosts[${i}]`, host])) });
