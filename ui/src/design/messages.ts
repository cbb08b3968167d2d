import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    close: 'Close',
    cancel: 'Cancel',
    working: 'Working…',
    copy: 'Copy',
    copied: 'Copied',
    copyFailed: 'The browser blocked access to the clipboard. Select the text and copy it manually.',
    breadcrumbs: 'Breadcrumbs',
    typeToConfirm: (word: string) => `Type “${word}” to confirm`,
    all: (label: string) => `${label}: all`,
    more: (count: number) => `Show more (${count} left)`,
    noMatch: 'Nothing matches',
    clearFilters: 'Clear search and filters',
  },
  {
    close: '关闭',
    cancel: '取消',
    working: '处理中…',
    copy: '复制',
    copied: '已复制',
    copyFailed: '浏览器拒绝了复制操作。请选中文本后手动复制。',
    breadcrumbs: '当前位置',
    typeToConfirm: (word) => `输入“${word}”以确认`,
    all: (label) => `${label}：全部`,
    more: (count) => `显示更多（还有 ${count} 项）`,
    noMatch: '没有匹配项',
    clearFilters: '清除搜索和筛选',
  },
);
