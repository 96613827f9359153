// @ts-check
// Which alerts and events are about a host or a link. Their subjects are for people, so labels and ids decide.

/** @typedef {{id: string, name: string}} Host */
/** @typedef {{id?: string, kind?: string, subject: string, labels: Record<string, string>}} Item an alert or an event */

/** Alerts give the names of hosts, and events their ids. @param {Item} item */
const hostsOf = ({ kind, subject, labels }) => (kind?.startsWith("member.") ? [subject] : [labels.node, labels.from, labels.to].filter(Boolean));

/** @param {Host[]} hosts @param {string} label */
const includes = (hosts, label) => hosts.some(({ id, name }) => label === id || label === name);

/** An event of an alert is about what its alert is. @param {Item[]} alerts @param {(item: Item) => boolean} test @returns {(item: Item) => boolean} */
function withEvents(alerts, test) {
  const ids = new Set(alerts.filter(test).map(({ id }) => id));
  return (item) => ids.has(item.labels.alert) || test(item);
}

/** @param {Host} host @param {Item[]} alerts */
export const concernsHost = (host, alerts) => withEvents(alerts, (item) => hostsOf(item).some((label) => includes([host], label)));

/** The link in either direction, or one of its ends as a whole. @param {Host[]} ends @param {Item[]} alerts */
export const concernsLink = (ends, alerts) => withEvents(alerts, (item) =>
  (item.labels.from ? hostsOf(item).every((label) => includes(ends, label)) : hostsOf(item).some((label) => label === item.subject && includes(ends, label))));
