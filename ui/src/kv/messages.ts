import { formatNumber, plural } from '../i18n/format';
import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    title: 'Key/value',
    keys: 'Keys',
    name: 'Name',
    contents: 'Contents of the folder',
    keyCount: (count: number) => plural(count, 'key'),
    newKey: 'New key',
    import: 'Import',
    search: 'Search all keys',
    noMatch: 'No key has these words in its name',
    selected: (count: number) => `${formatNumber(count)} selected`,
    selectAll: 'Select all',
    selectNone: 'Clear selection',
    selectHint: 'In the tree, Space selects a row and Shift selects a range.',
    empty: 'No keys here yet',
    emptyAdvice: 'Choose “New key” or “Import” above, or write one from a terminal:',
    folderValue: 'This folder is also a key. Show its value',
    badName:
      'Clients could not read this name. Remove a leading or doubled slash, a part that is “.” or “..”, and invisible characters.',
  },
  {
    title: '键值',
    keys: '键',
    name: '名称',
    contents: '文件夹内容',
    keyCount: (count) => `${formatNumber(count)} 个键`,
    newKey: '新建键',
    import: '导入',
    search: '搜索所有键',
    noMatch: '未找到名称中包含这些词的键',
    selected: (count) => `已选 ${formatNumber(count)} 项`,
    selectAll: '全选',
    selectNone: '取消选择',
    selectHint: '在树中按空格键选择一行，按住 Shift 选择一个范围。',
    empty: '这里还没有键',
    emptyAdvice: '点击上方的“新建键”或“导入”，或在终端中写入：',
    folderValue: '此文件夹本身也是一个键，查看它的值',
    badName: '客户端无法读取此名称。请去掉开头或连续的斜杠、“.”或“..”路径段以及不可见字符。',
  },
);
