// Moments of the history as people type and read them. The API takes a revision, a label, or a time with its zone.
const LOCAL = /^(\d{4}-\d\d-\d\d)(?:[T ]+(\d?\d):(\d\d)(:\d\d)?)?$/;

const ZONED = /^\d{4}-\d\d-\d\dT.*:.*(Z|[+-]\d\d:\d\d)$/;

/** In the user's time zone. @param {string} instant @param {'short' | 'medium'} timeStyle */
export const timeText = (instant, timeStyle = 'short') => new Date(instant).toLocaleString([], { dateStyle: 'medium', timeStyle });

/** @param {Date} date */
const onLocalClock = (date) => new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 19);

/** @param {string} moment */
const isTime = (moment) => ZONED.test(moment) && !isNaN(Date.parse(moment));

const FORMATS = 'as 2027-01-31 or 2027-01-31 18:00';

/** Returns a local time in UTC, and a date as the start of that day. @param {string} typed @param {string[]} labels may look like dates */
export function toMoment(typed, labels = []) {
    const [, day, hour = '0', minute = '00', second = ':00'] = LOCAL.exec(typed) ?? [];
    const moment = asShown(typed) ?? ((labels.includes(typed) || /^\d{1,18}$/.test(typed) || isTime(typed)) && typed);
    if (moment) {
        return moment;
    } else if (!day) {
        const known = labels.length > 0 ? ` The labels are: ${labels.join(', ')}.` : '';
        throw new Error(`“${typed}” is no revision, label or time. Write a date ${FORMATS}.${known}`);
    }
    const date = new Date(`${day}T${hour.padStart(2, '0')}:${minute}${second}`);
    if (isNaN(date.getTime()) || !onLocalClock(date).startsWith(day)) {
        throw new Error(`There is no such date or time: ${typed}. Write it ${FORMATS}.`);
    }
    return date.toISOString();
}

/** Takes a time that was copied from a page, unless the browser reads it as another one. @param {string} typed */
function asShown(typed) {
    const date = new Date(typed);
    const shown = timeText(typed);
    return date.getTime() && shown.replace(/\s/g, ' ') === typed.replace(/\s/g, ' ') ? date.toISOString() : undefined;
}

/** Returns the text for a field. @param {string} moment */
export const toTyped = (moment = '') => (isTime(moment) ? onLocalClock(new Date(moment)).replace('T', ' ').replace(/:00$/, '') : moment);
