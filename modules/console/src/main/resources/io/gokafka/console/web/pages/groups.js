// The list of consumer groups, and one group with its lag, members and reset.
import { html, useState } from '../lib.js';
import { call, path, useApi } from '../api.js';
import { recordLink } from '../address.js';
import { atLeast, count, plural, visible } from '../format.js';
import { Change, Field } from '../forms.js';
import { List, Pager, partitionName, Table } from '../table.js';
import { Badge, Chart, Loaded, Section, Title } from '../ui.js';

const PREVIEW_ROWS = 8;

const State = ({ state }) => html`<${Badge} kind=${{ stable: '', empty: 'plain' }[state] ?? 'warn'}>${state.replace('-', ' ')}<//>`;

const some = (names, total) => (names.join(', ') || '–') + (total > names.length ? ` and ${count(total - names.length)} more` : '');

export const GroupList = list => html`
  <${List} label="Groups" from="groups" ...${list} columns=${[
    ['Group', group => html`<a href=${path`#/groups/${group.name}`}>${visible(group.name) || '(no name)'}</a>`],
    ['State', State],
    ['Members', group => count(group.members), 'right'],
    ['Lag', group => html`${group.growing && html`<${Badge} kind="warn">growing<//> `}${atLeast(group.partial, group.lag)}`, 'right'],
    ['Topics', group => some(group.topics, group.topicCount), 'wide'],
  ]} />`;

export const Groups = () => html`
  <${Title} text="Groups" />
  <${GroupList} search="Find a group" sorts=${{ name: 'Name', lag: 'Lag', members: 'Members' }} inAddress
    empty="There is no group to show yet. A group appears when a consumer joins it." />`;

export function Group({ name }) {
  const at = path`groups/${name}`;
  const state = useApi(at);
  const remove = async () => {
    await call('DELETE', at);
    location.hash = '#/groups';
    return `Deleted group ${name}.`;
  };
  return html`
    <${Title} text="Group ${name}">${state.data && html`
      <${Reset} at=${at} topics=${Object.keys(state.data.lagByTopic)} />
      <${Change} label="Delete" title="Delete group ${name}" danger action=${remove}><p>Its offsets are forgotten. It must have no members.</p><//>`}
    <//>
    <${Loaded} state=${state}>${group => html`
      <p class="quiet">${State(group)} ${plural(group.members, 'member')} · ${group.type} protocol</p>
      <${Chart} title="Lag, in records" points=${group.history} isUnknown=${!!group.incomplete} format=${count} />
      <${Offsets} at=${at} name=${name} />
      <${Members} at=${at} />`}
    <//>`;
}

/** The lag links to the record that the group reads next. */
const Lag = (row, group) => (row.lag > 0 ? html`
  <a href=${recordLink(row.topic, row.partition, row.next, group)} title="Show the record at which the group stands"
    aria-label="${count(row.lag)} behind in ${partitionName(row)}: show the next record">${count(row.lag)}</a>` : count(row.lag));

const Offsets = ({ at, name }) => html`
  <${Section} title="Lag by partition">
    <${List} label="Lag by partition" from="${at}/offsets" search="Find a topic" sorts=${{ name: 'Name', lag: 'Lag' }}
      id=${partitionName} empty="The group has committed no offset." columns=${[
      ['Partition', row => html`<a href=${path`#/topics/${row.topic}`}>${partitionName(row)}</a>`],
      ['Committed', row => (row.offset == null ? 'no commit' : count(row.offset)), 'right'],
      ['End', row => count(row.end), 'right'],
      ['Lag', row => Lag(row, name), 'right'],
      ['Read by', row => row.clientId && visible(row.clientId), 'wide'],
    ]} />
  <//>`;

const Members = ({ at }) => html`
  <${Section} title="Members">
    <${List} label="Members" from="${at}/members" id=${member => member.id} empty="No consumer is running in this group." columns=${[
      ['Member', member => visible(member.id)],
      ['Client', member => visible(member.clientId), 'wide'],
      ['Address', member => member.address, 'wide'],
      ['Partitions', ({ assigned }) => some(assigned.slice(0, 12).map(partitionName), assigned.length), 'wide'],
    ]} />
  <//>`;

/** The first submit makes the preview, and the second one sets what it shows. */
function Reset({ at, topics }) {
  const [{ preview, to = 'start' }, setState] = useState({});
  const act = async ({ topic, partition, time, offset, shift, group }) => {
    if (!preview) {
      const target = shift ? { shift } : group ? { group } : { to: offset ?? (time ? new Date(time).toISOString() : to) };
      const found = await call('GET', `${at}/reset`, { topic, partition, ...target });
      return setState(now => (now.to ?? 'start') === to ? { to, preview: found } : now);
    }
    await call('PUT', `${at}/offsets`, preview);
    return `Reset ${plural(preview.offsets.length, 'offset')}.`;
  };
  return html`
    <${Change} label="Reset offsets" submit=${preview ? 'Reset' : 'Preview'} primary action=${act}
      onInput=${({ currentTarget }) => setState({ to: currentTarget.to.value })} onClose=${() => setState({})}>
      <${Field} label="To" name="to" options=${{ start: 'The start', end: 'The end', time: 'A time', offset: 'An offset', shift: 'Forwards or backwards', group: 'Where another group stands' }} />
      ${to === 'shift' && html`<${Field} label="Shift" name="shift" required hint="The offsets to skip in each partition. A negative number reads again." />`}
      ${to === 'group' && html`<${Field} label="Other group" name="group" required />`}
      ${to === 'offset' && html`<${Field} label="Offset" name="offset" inputmode="numeric" required hint="The group reads this offset next." />`}
      ${to === 'time' && html`<${Field} label="Local time" name="time" type="datetime-local" step="1" required />`}
      <${Field} label="Topic" name="topic" list="read-topics" hint="Empty is all that the group has offsets of." />
      <datalist id="read-topics">${topics.map(topic => html`<option value=${topic} />`)}</datalist>
      <${Field} label="Partition" name="partition" inputmode="numeric" hint="Empty is all partitions of the topic." />
      ${preview && html`<${Preview} ...${preview} />`}
    <//>`;
}

function Preview({ members, offsets }) {
  const [first, go] = useState(0);
  const step = row => row.offset - row.next;
  const total = sign => offsets.reduce((sum, row) => sum + Math.max(0, sign * step(row)), 0);
  return html`
    <p class="notice" role="status">The group will read ${plural(total(-1), 'record')} again, and skip ${count(total(1))}.</p>
    ${members > 0 && html`<p class="notice warn">It has ${plural(members, 'member')}. Stop them first, or the reset is refused.</p>`}
    <${Table} label="Preview" rows=${offsets.slice(first, first + PREVIEW_ROWS)} id=${partitionName} columns=${[
      ['Partition', partitionName],
      ['Now', row => count(row.before), 'right'],
      ['Then', row => count(row.offset), 'right'],
      ['Change', row => (step(row) > 0 ? '+' : '') + count(step(row)), 'right'],
    ]} />
    <${Pager} total=${offsets.length} offset=${first} go=${go} size=${PREVIEW_ROWS} />`;
}
