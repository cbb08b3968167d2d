import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    title: 'Jump to',
    prompt: 'Service, node, key or page',
    page: 'Page',
    service: 'Service',
    node: 'Node',
    key: 'Key',
    datacenter: 'Datacenter',
    loading: 'Reading names…',
    incomplete: 'Some names could not be read, so this list may be incomplete.',
    keys: '↑ ↓ to choose · Enter to open · Esc to close',
    nothing: (dc: string) => `No service, node or key in ${dc} matches. Instances are on the page of their service.`,
  },
  {
    title: '跳转',
    prompt: '服务、节点、键或页面',
    page: '页面',
    service: '服务',
    node: '节点',
    key: '键',
    datacenter: '数据中心',
    loading: '正在读取名称…',
    incomplete: '部分名称读取失败，列表可能不完整。',
    keys: '↑ ↓ 选择 · Enter 打开 · Esc 关闭',
    nothing: (dc) => `${dc} 中没有匹配的服务、节点或键。实例列在所属服务的页面上。`,
  },
);
