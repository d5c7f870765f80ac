// What ConsoleIT runs: node console.js ADDRESS SCENARIO ARGUMENT... It uses the keyboard alone.
const assert = require('assert');
const axe = require('axe-core');
const { chromium } = require('playwright-core');

const [address, scenario, ...args] = process.argv.slice(2);
const problems = [];
let page;

/** Presses Tab until the focus is there. */
async function reach(role, name) {
  // A dialog is in the page for a moment before it opens, and for a moment after it closes.
  await page.locator('dialog:not([open])').waitFor({ state: 'detached' });
  const scope = (await page.locator('dialog').count()) ? page.locator('dialog') : page;
  const found = role === 'field' ? scope.getByLabel(name, { exact: true }) : name ? scope.getByRole(role, { name, exact: true }) : scope.locator(role);
  const target = await found.first().elementHandle();
  for (let tabs = 0; !(await target.evaluate(element => element === document.activeElement)); tabs++) {
    assert(tabs < 150, `the keyboard does not reach ${role} ${name}`);
    await page.keyboard.press('Tab');
  }
}

async function use(role, name) {
  await reach(role, name);
  await page.keyboard.press(role === 'checkbox' ? 'Space' : 'Enter');
}

async function type(label, text) {
  await reach('field', label);
  await page.keyboard.press('Control+a');
  await page.keyboard.type(text);
}

const see = text => page.getByText(text).filter({ visible: true }).first().waitFor();

/** The last two looks have each size and each mode. The steps go on in the last look. */
const looks = [[360, 'dark'], [1400, 'light'], [360, 'light'], [1400, 'dark']].slice(-process.env.LOOKS);

/** In both sizes and both modes, axe-core finds nothing, and nothing is wider than the window. */
async function inspect(name) {
  await page.waitForFunction(() => !document.querySelector('[aria-busy]'));
  for (const [width, colorScheme] of looks) {
    await page.setViewportSize({ width, height: 900 });
    await page.emulateMedia({ colorScheme });
    const found = await page.evaluate(async () => [
      ...(await axe.run()).violations.map(violation => `${violation.id}: ${violation.nodes[0].html}`),
      ...[...document.querySelectorAll('html, dialog')].filter(box => box.scrollWidth > box.clientWidth).map(box => `${box.tagName} is too wide`),
    ]);
    problems.push(...found.map(problem => `${name} ${width} ${colorScheme}: ${problem}`));
    if (process.env.SCREENSHOTS) await page.screenshot({ path: `${process.env.SCREENSHOTS}/${name}-${width}-${colorScheme}.png` });
  }
}

async function open(list, name) {
  await use('link', list);
  await type(`Find a ${list.slice(0, -1).toLowerCase()}`, name);
  await use('link', name);
}

const scenarios = {
  async queue(name) {
    await open('Queues', name);
    await see('no workers');
    await see('Offset rejected by client.');
    await use('checkbox', `${name}-0@1`);
    await inspect('queue');
    await use('button', 'Send back chosen dead letters');
    await use('button', 'Send back');
    await see('Sent 1 dead letter back');
    await see('redriven');
  },

  async schedules(topic, markup) {
    await open('Topics', topic);
    await see('does not exist');
    await see(markup);
    await inspect('schedules');
    await use('button', 'Later');
    await see('order-50');
    assert.deepEqual(await page.locator('tbody a').allTextContents(), ['order-50', 'order-51']);
    await type('Find a key', `${markup}\n`);
    await use('button', `Cancel ${markup}`);
    await use('button', 'Do not deliver');
    await see(`Cancelled ${markup}`);
    await see('No record of this key waits');
  },

  async search(topic) {
    await see('Brokers up');
    await inspect('overview');
    await open('Topics', topic);
    await see('order-999999');
    await inspect('messages');
    await use('button', 'Older');
    await see('order-999949');
    await page.reload();
    await page.evaluate(axe.source);
    await see('order-999900');
    await use('button', 'Newer');
    await see('order-999950');
    await type('Search for', 'Needle\n');
    await see('Found 1 in 1,000,000 records');
    await use('button', 'Offset 329218 of partition 0');
    assert.deepEqual(await page.locator('pre mark').allTextContents(), ['needle']);
    await see('"id": 9007199254740993,');
    await see('"item": "needle <img src=x');
    await inspect('search');
    await use('checkbox', 'Regular expression');
    await type('Search for', '(a*){900}\n');
    await see('would run too long');
    assert.equal(await page.getByLabel('Search for').inputValue(), '(a*){900}');
  },

  async tiering(topic) {
    await open('Topics', topic);
    await use('link', 'Tiering');
    await page.getByRole('row', { name: /^0 1,234 1,234 / }).waitFor();
    await inspect('tiering');
    await use('link', 'Messages');
    await see('order-1233');
    await type('Search for', 'needle\n');
    await see('Found 1 in 1,234 records');
  },

  /** The second search drops two rows, keeps one and adds one. */
  async rows(first, second) {
    await use('link', 'Topics');
    for (const [search, initials] of [[first, 'abc'], [second, 'cd']]) {
      await reach('field', 'Find a topic');
      await page.keyboard.press('Control+a');
      await page.keyboard.insertText(search);
      await page.waitForFunction(wanted => [...document.querySelectorAll('tbody a')].map(link => link.textContent[0]).join('') === wanted, initials);
    }
  },

  async reset(topic, group) {
    await use('link', 'Groups');
    await see('Members');
    await inspect('groups');
    await open('Groups', group);
    await see('1,234');
    await inspect('group');
    await use('button', 'Reset offsets');
    await use('button', 'Preview');
    await see('will read 1,234 records again');
    await inspect('reset');
    await use('button', 'Reset');
    await see('Reset 1 offset.');
  },

  async topic(topic) {
    await use('link', 'Topics');
    await see('Largest lag');
    await inspect('topics');
    await use('button', 'Create topic');
    await type('Name', `${topic}-new`);
    await type('Partitions', 'two\n');
    await see('allowed are whole numbers');
    await inspect('create');
    await type('Partitions', '2\n');
    await see('2 partitions');
    await use('checkbox', 'Live');
    await see('waiting for new ones');
    await page.request.post(`${address}/api/v1/topics/${topic}-new/records`, { headers: { 'Gokafka-Console': '1' }, data: { partition: 0, value: 'from outside' } });
    await see('from outside');
    await use('button', 'Write a record');
    await type('Value', "it's live");
    await type('Partition', '1');
    await use('button', 'Copy as command');
    await see("--partition 1 -- 'it'\\''s live'");
    await inspect('write');
    await use('button', 'Write');
    await see('Wrote offset 0 of partition 1');
    await use('link', 'Settings');
    await type('Find a setting', 'retention');
    await see('7 days');
    await use('button', 'Change retention.ms');
    await type('Value', '7654321\n');
    await see('7654321');
    await inspect('settings');
    await use('link', 'Brokers');
    await use('link', 'Settings of the cluster');
    await type('Find a setting', 'num.io');
    await use('button', 'Change num.io.threads');
    await type('Value', '9\n');
    await see('set for the cluster');
  },

  async brokers(topic) {
    await open('Topics', `${topic}-new`);
    await use('link', 'Partitions');
    await see('Next offset');
    await inspect('partitions');
    await use('button', `Move ${topic}-new-0`);
    await type('Brokers that keep it', 'node3, node2\n');
    await see('Moves');
    await inspect('brokers');
    await use('link', 'node2');
    await type('Find a topic', topic);
    await see(/^node3, node2$/);
    await inspect('broker');
  },

  async guards(topic) {
    await see('Shop production');
    await open('Groups', topic);
    await use('button', 'Reset offsets');
    await page.getByLabel('To', { exact: true }).selectOption('shift');
    await type('Shift', '2\n');
    await see('and skip 2');
    await use('button', 'Cancel');
    await open('Topics', topic);
    await type('Search for', 'zürich\n');
    await see('Found 3 in 3 records');
    await use('button', 'Offset 0 of partition 0');
    await see('"name": "Zoë"');
    assert.deepEqual(await page.locator('pre mark').allTextContents(), ['Zürich']);
    await use('button', 'Write again');
    await type('Topic', 'another');
    assert.equal(await page.locator('dialog').getByLabel('Partition').inputValue(), '');
    await use('button', 'Cancel');
    await use('button', `Delete topic ${topic}`);
    await see('is protected from deletion');
    await inspect('protected');
    await use('button', 'Cancel');
    await page.evaluate(name => (location.hash = `#/topics/${name}/settings`), topic);
    await see(/^\s*as retention.ms$/);
    await use('button', 'Change retention.ms');
    await type('Value', '6M\n');
    await see('may mean minutes or months');
    await type('Value', '1h\n');
    await see('permanently deletes about 3 records');
    await inspect('question');
    await use('button', 'Save and delete');
    await see('Changed retention.ms');
  },

  async remove(topic) {
    await open('Topics', topic);
    await use('button', `Delete topic ${topic}`);
    await type("Type the topic's name", `${topic}\n`);
    await see('Deleted topic');
    await page.goBack();
    await see('does not exist');
    await page.goto(`${address}/#/nothing`);
    await see('No such page');
  },

  /** From a lagging group to the decoded record that blocks it, and past that record: once at each width. */
  async blocked(topic, group) {
    for (const [width, offset] of [[360, 1], [1400, 2]]) {
      await page.setViewportSize({ width, height: 900 });
      await open('Groups', group);
      await use('link', `${5 - offset} behind in ${topic}-0: show the next record`);
      await see('The group reads this record next');
      await see(`"item": "poison ${offset} <img src=x`);
      await see(`${topic}-value version 1`);
      if (width === 1400) await inspect('blocked');
      await use('button', 'Skip this record');
      await use('button', 'Skip');
      await see(`stands at offset ${offset + 1} of partition 0`);
    }
    await see('do not fit schema');
    await see('Value, 7 B');
    await inspect('misfit');
  },

  /** The download, the copied command and the page have the same records. */
  async decoded(topic, launcher) {
    await open('Topics', topic);
    await type('Filter on fields', 'id > 9007199254740993 and item ~ poison\n');
    await see('Found 1 in 5 records');
    assert.deepEqual(await page.locator('mark').allTextContents(), ['"id":9007199254740994', '"item":"poison 2 <img src=x onerror=alert(1)>/ü"']);
    await use('button', 'Copy as command');
    const line = (await page.locator('.copied pre').innerText()).replace('gokafka', launcher);
    const printed = require('child_process').execSync(`${line} --output json`).toString();
    const [download] = await Promise.all([page.waitForEvent('download'), use('button', 'Download as JSON lines')]);
    assert.match(printed, /"id":9007199254740994/);
    assert.equal(require('fs').readFileSync(await download.path(), 'utf8'), printed);
    await page.goBack();
    await use('button', 'Offset 1 of partition 0');
    await use('button', 'Write again');
    await type('Value', '{"id": 5, "item": "mended"}');
    await use('button', 'Write');
    await see('{"id":5,"item":"mended"}');
    await use('link', 'Schemas');
    await type('Find a subject', topic);
    await use('link', `${topic}-value`);
    await see('Changes from version 1 to 2');
    await see(/^\+ .*<img src=x/);
    await inspect('subject');
  },

  async limits(topic) {
    await use('link', 'Transactions');
    await type('Find a transactional id', topic);
    await use('link', topic);
    await see('offset 6');
    await inspect('transaction');
    await use('button', 'Abort the transaction');
    await use('button', 'Abort');
    await see('No transaction is open');
    await use('link', 'Quotas');
    await use('button', 'Add quota');
    await type('Client id', topic);
    await type('Produce', '10MiB\n');
    await see('10 MiB/s');
    await inspect('quotas');
    await use('button', `Remove the quota of client id '${topic}'`);
    await use('button', 'Remove');
    await see('Removed the quota');
  },

  async access(topic, password) {
    await type('User', 'admin');
    await type('Password', 'wrong\n');
    await see('password is wrong');
    await inspect('login');
    await type('Password', `${password}\n`);
    await use('link', 'Access');
    await use('button', 'Create user');
    await type('Name', 'zoë');
    await type('Password', 'größer\n');
    await see('Created user');
    await use('button', 'Add rule');
    await type('User', 'zoë');
    await type('Name', `${topic}\n`);
    await see('Added the rule');
    await inspect('access');
    await page.evaluate(() => (location.hash = '#/'));
    await use('button', 'Log out');
    await type('User', 'zoë');
    await type('Password', 'größer\n');
    await see('Largest lag');
    assert.deepEqual(await page.locator('tbody a').allTextContents(), [topic]);
  },
};

(async () => {
  const executablePath = require('child_process').execSync('command -v chromium').toString().trim();
  const browser = await chromium.launch({ executablePath });
  try {
    page = await browser.newPage({ ignoreHTTPSErrors: true });
    page.on('pageerror', error => problems.push(error.stack));
    page.on('console', message => message.text().includes('Content Security Policy') && problems.push(message.text()));
    await page.goto(address);
    await page.evaluate(axe.source);
    await scenarios[scenario](...args).catch(async error => problems.push(error.stack, await page.innerText('body')));
  } finally {
    await browser.close();
  }
  problems.forEach(problem => console.log(problem));
  process.exit(problems.length ? 1 : 0);
})();
