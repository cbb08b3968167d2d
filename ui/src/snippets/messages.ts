import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    button: 'Show the API request',
    title: 'Get this data from a script or a program',
    noDns:
      'This data is not available through DNS. A DNS query looks up one service or node whose name is valid in DNS.',
    dnsOff: 'DNS is disabled on this agent (ports.dns).',
  },
  {
    button: '显示 API 请求',
    title: '在脚本或程序中执行相同的查询',
    noDns: 'DNS 无法回答此查询，它只能查询名称符合 DNS 规则的单个服务或节点。',
    dnsOff: '此 Agent 已关闭 DNS（ports.dns）。',
  },
);
