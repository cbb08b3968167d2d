import { defineMessages } from '../../i18n/messages';

export const useText = defineMessages(
  {
    prompt: 'Why can one service not reach another?',
    promptAdvice:
      'Enter a source and a destination. The agent checks the upstream, route, intentions, instances, certificates, proxies and observed calls.',
    critical: (source: string, destination: string) => `A problem blocks calls from ${source} to ${destination}`,
    warning: (source: string, destination: string) => `${source} may reach ${destination}; check the warnings`,
    passing: (source: string, destination: string) => `Nothing keeps ${source} from reaching ${destination}`,
    unknown: (source: string, destination: string) => `It is unknown whether ${source} reaches ${destination}`,
    unknownStep: 'Unknown',
    steps: 'What the call depends on',
    allow: 'Allow this call',
  },
  {
    prompt: '一个服务为什么无法访问另一个服务？',
    promptAdvice: '请填写两个服务。Agent 将检查上游、路由、访问意图、实例、证书、网格代理和观测到的调用。',
    critical: (source, destination) => `${source} 到 ${destination} 的调用链路存在故障`,
    warning: (source, destination) => `${source} 可能可以访问 ${destination}，请查看警告`,
    passing: (source, destination) => `未发现妨碍 ${source} 访问 ${destination} 的问题`,
    unknown: (source, destination) => `尚不确定 ${source} 能否访问 ${destination}`,
    unknownStep: '未知',
    steps: '调用所依赖的环节',
    allow: '允许此调用',
  },
);
