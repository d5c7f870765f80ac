// Reading, searching and writing the records of a topic.
import { html, Session, useContext, useEffect, useRef, useState } from '../lib.js';
import { call, path } from '../api.js';
import { command, count, pairs, plural, sentence, span } from '../format.js';
import { Change, Check, CopyCommand, Field, valuesOf } from '../forms.js';
import { Problem } from '../ui.js';
import { Record } from './record.js';
import { useScan } from './scan.js';

const FROM = { newest: 'The newest', start: 'The start', offset: 'An offset', time: 'A time', end: 'Now' };
const IN = { all: 'Anywhere', value: 'Values', key: 'Keys', headers: 'Headers' };

export function Messages({ topic }) {
  const { noRecords } = useContext(Session);
  return noRecords ? html`<p class="notice warn">${sentence(noRecords)}</p>` : html`<${Reader} topic=${topic} />`;
}

const queryOf = ({ from, offset, time, ...rest }) => ({ ...rest, from: offset ?? (time ? new Date(time).toISOString() : from) });

function Reader({ topic }) {
  const scan = useScan(topic.name);
  const isNewestFirst = scan.query.live || scan.query.from === 'newest';
  return html`
    <${Query} topic=${topic} start=${scan.start} />
    <${Problem} error=${scan.error} />
    <${Progress} ...${scan} />
    ${scan.records.length > 0 && html`
      <div class="card full">
        ${(isNewestFirst ? scan.records.toReversed() : scan.records).map(record =>
          html`<${Record} key="${record.partition}@${record.offset}" topic=${topic.name} record=${record} />`)}
      </div>`}`;
}

function Query({ topic, start }) {
  const session = useContext(Session);
  const [from, setFrom] = useState('newest');
  const form = useRef();
  const read = event => {
    event?.preventDefault();
    start(queryOf(valuesOf(form.current)));
  };
  useEffect(() => {
    read();
    addEventListener('written', read);
    return () => removeEventListener('written', read);
  }, []);
  const asCommand = fields => command(session, 'consume', {
    topic: topic.name,
    partition: fields.partition,
    from: fields.from === 'newest' ? fields.live && 'end' : queryOf(fields).from,
    follow: !!fields.live,
    isolation: fields.committed && 'read_committed',
  });
  const searchesAll = () => from === 'newest' && setFrom('start');
  return html`
    <form class="card stack" ref=${form} onSubmit=${read} aria-label="Which records">
      <div class="row controls">
        <${Field} label="Search for" name="search" type="search" onInput=${searchesAll} />
        <${Field} label="In" name="in" options=${IN} />
        <${Field} label="Partition" name="partition" inputmode="numeric" placeholder="All ${topic.partitions}" />
        <${Field} label="From" name="from" options=${FROM} value=${from} onInput=${({ target }) => setFrom(target.value)} />
        ${from === 'offset' && html`<${Field} label="Offset" name="offset" inputmode="numeric" required />`}
        ${from === 'time' && html`<${Field} label="Local time" name="time" type="datetime-local" step="1" required />`}
      </div>
      <div class="row">
        <${Check} name="regex" label="Regular expression" />
        <${Check} name="committed" label="Committed only" />
        <${Check} name="live" label="Live" onChange=${() => form.current.requestSubmit()} />
        <button class="primary">Read</button>
        <${CopyCommand} text=${asCommand} />
      </div>
    </form>`;
}

function Progress({ query, busy, cursor, records, found, scanned, left, secondsLeft, more, stop }) {
  if (!cursor) return busy && html`<p class="quiet" aria-busy="true">Reading…</p>`;
  const facts = [
    query.search ? `Found ${count(found)} in ${plural(scanned, 'record')}` : plural(found, 'record'),
    found > records.length && `the last ${records.length} are shown`,
    left > 0 && `${count(left)} to go`,
    busy && left > 0 && !query.live && `about ${span(secondsLeft)}`,
    !left && (busy ? 'waiting for new ones' : 'up to the end'),
  ];
  return html`
    <div class="row">
      ${busy && left > 0 && html`<progress aria-label="Records read" max=${scanned + left} value=${scanned} />`}
      <span class="quiet grow" role="status">${facts.filter(Boolean).join(' · ')}</span>
      <button onClick=${busy ? stop : more}>${busy ? 'Stop' : 'Read on'}</button>
    </div>`;
}

export function Write({ topic }) {
  const session = useContext(Session);
  const write = async ({ key, value, headers, partition, tombstone }) => {
    const record = { partition, key: key || null, value: tombstone ? null : value, headers: pairs(headers).map(([name, value]) => ({ name, value })) };
    const written = await call('POST', path`topics/${topic}/records`, record);
    dispatchEvent(new Event('written'));
    return `Wrote offset ${written.offset} of partition ${written.partition}.`;
  };
  const asCommand = ({ key, value, headers, partition, tombstone }) => {
    if (tombstone || headers.includes(',')) throw new Error('the command takes neither a tombstone nor a comma in a header');
    return command(session, 'produce', { topic, partition, key, headers: pairs(headers).map(pair => pair.join('=')).join(',') }, '--', value);
  };
  return html`
    <${Change} label="Write a record" submit="Write" primary action=${write}>
      <${Field} label="Key" name="key" />
      <${Field} label="Value" name="value" rows="5" />
      <${Check} name="tombstone" label="A tombstone: no value at all" />
      <${Field} label="Headers" name="headers" rows="2" hint="One NAME=VALUE on each line." />
      <${Field} label="Partition" name="partition" inputmode="numeric" hint="Empty chooses it by the key." />
      <div class="row"><${CopyCommand} text=${asCommand} /></div>
    <//>`;
}
