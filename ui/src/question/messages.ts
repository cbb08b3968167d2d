import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    title: 'Ask the same from a script or a program',
    noDns: 'DNS cannot answer this. It answers for one service or node whose name is valid in DNS.',
    dnsOff: 'DNS is switched off on this agent (ports.dns).',
  },
  {
    title: '在脚本或程序中执行相同的查询',
    noDns: 'DNS 无法回答此查询，它只能查询名称符合 DNS 规则的单个服务或节点。',
    dnsOff: '此 Agent 已关闭 DNS（ports.dns）。',
  },
);
