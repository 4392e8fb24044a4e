// A person at a tab of headless Chromium.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import axe from 'axe-core';
import { chromium } from 'playwright-core';

const WIDE = { width: 1280, height: 720 };

export function startBrowser() {
    const places = process.env.PATH.split(path.delimiter).flatMap((folder) =>
        // The shell needs half the processor time.
        ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'].map((name) => path.join(folder, name)),
    );
    return chromium.launch({ executablePath: places.find(fs.existsSync), args: ['--disable-gpu', '--disable-quic'] });
}

export class Person {
    /** Errors of scripts, and what the content security policy has blocked. */
    errors = [];

    /** Each takes its place with its request, because it may arrive when its view is gone. */
    answers = [];

    static async at(browser, url) {
        const person = new Person();
        const page = (person.page = await browser.newPage({ viewport: WIDE, ignoreHTTPSErrors: true }));
        page.setDefaultTimeout(Number(process.env.CONSOLE_PATIENCE_MILLIS ?? 60_000));
        page.on('pageerror', (error) => person.errors.push(error.stack));
        page.on('console', (message) => message.text().includes('Content Security Policy') && person.errors.push(message.text()));
        page.on('request', async (request) => {
            const answer = { url: request.url(), body: '' };
            person.answers.push(answer);
            const response = await request.response().catch(() => null);
            answer.body = response && answer.url.includes('/v1/') ? await response.text().catch(() => '') : '';
        });
        await page.goto(url);
        return person;
    }

    /** The addresses and bodies of all answers. */
    get received() {
        return this.answers.map(({ url, body }) => url + body).join('');
    }

    /** Returns when the earlier view is gone. */
    async open(view) {
        await this.page.locator('header').waitFor();
        await this.page.evaluate(
            (hash) =>
                new Promise((resolve) => {
                    addEventListener('hashchange', () => setTimeout(resolve), { once: true });
                    location.hash = hash;
                }),
            `#/${view}${view.includes('?') ? '&' : '?'}visit=${Math.random()}`,
        );
    }

    control(name) {
        const main = this.page.locator('main');
        return main
            .getByRole('button', { name, exact: true })
            .or(main.getByRole('link', { name, exact: true }))
            .first();
    }

    async click(...names) {
        for (const name of names) {
            await this.control(name).click();
        }
    }

    fill(label, text) {
        return this.page
            .locator('main')
            .getByLabel(new RegExp(`^${label}`))
            .fill(text);
    }

    /** Does something that must bring up that question. */
    async answer(question, isAccepted, action) {
        const answered = this.page.waitForEvent('dialog').then(async (dialog) => {
            await (isAccepted ? dialog.accept() : dialog.dismiss());
            assert.match(dialog.message() || dialog.type(), question);
        });
        await Promise.all([answered, action()]);
    }

    async edit(key, value) {
        await this.click(`Edit ${key}`);
        await this.fill('Value', value);
        await this.click('Add to the draft', 'Review and save');
    }

    async save(reason = 'OPS-77') {
        await this.fill('Reason', reason);
        await this.click('Save');
    }

    async sees(...texts) {
        for (const hasText of texts) {
            await this.page
                .locator('main', { hasText })
                .waitFor()
                .catch(async () => assert.fail(`expected ${hasText}, found: ${await this.text()}`));
        }
    }

    text() {
        return this.page.locator('body').innerText();
    }

    /** Counts the elements of the view that are green. */
    greens() {
        return this.page.evaluate(() => {
            const green = getComputedStyle(document.body).getPropertyValue('--good');
            const isGreen = (each) => getComputedStyle(each).getPropertyValue('--tone') === green;
            return [...document.querySelectorAll('main *')].filter(isGreen).length;
        });
    }

    /** Checks the view narrow and dark, then wide and light, and leaves a picture of each in target/. */
    async inspect(name) {
        await this.page.locator('.loading').first().waitFor({ state: 'detached' });
        await this.page.evaluate(`if (!window.axe) { ${axe.source} }`);
        for (const [colorScheme, size] of [
            ['dark', { width: 375, height: 720 }],
            ['light', WIDE],
        ]) {
            await this.page.emulateMedia({ colorScheme });
            await this.page.setViewportSize(size);
            await this.page.screenshot({ path: `target/${name}-${colorScheme}.png`, caret: 'initial' });
            const { violations } = await this.page.evaluate('axe.run({ preload: false, resultTypes: ["violations"] })');
            assert.deepEqual(
                violations
                    .filter(({ impact }) => /serious|critical/.test(impact))
                    .map(({ id, nodes }) => `${name}: ${id} ${nodes[0].html}`),
                [],
            );
            assert.ok(
                await this.page.evaluate(() => document.documentElement.scrollWidth <= innerWidth),
                `${name} is wider than the screen`,
            );
        }
    }
}
