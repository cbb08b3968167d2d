import { defineMessages } from '../../i18n/messages';

export const useText = defineMessages(
  {
    create: 'New intention',
    edit: 'Edit',
    remove: 'Delete',
    save: 'Save',
    actions: 'Actions',
    description: 'Description',
    wildcard: '* stands for every service. An intention with a name wins over one with *.',
    removeTitle: (name: string) => `Delete the intention ${name}?`,
    removeAdvice: 'An intention with *, or else the default, then decides these calls.',
    hasPermissions: 'This intention has rules for requests. Change them in its config entry.',
    covers: (calls: string) => `It covers these upstreams, which are not denied now: ${calls}`,
    empty: 'No intentions',
    emptyAdvice: 'Without an intention, the default policy decides a call.',
  },
  {
    create: '新建访问意图',
    edit: '编辑',
    remove: '删除',
    save: '保存',
    actions: '操作',
    description: '描述',
    wildcard: '* 表示所有服务。指定名称的访问意图优先于使用 * 的访问意图。',
    removeTitle: (name) => `删除访问意图 ${name}？`,
    removeAdvice: '之后将由带 * 的访问意图或默认策略判定这些调用。',
    hasPermissions: '此访问意图包含请求级规则，请在其配置条目中修改。',
    covers: (calls) => `它涵盖以下目前未被拒绝的上游：${calls}`,
    empty: '没有访问意图',
    emptyAdvice: '没有访问意图时，由默认策略判定调用。',
  },
);
