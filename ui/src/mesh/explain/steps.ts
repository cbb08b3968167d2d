export interface CallStep {
  Status: 'passing' | 'warning' | 'critical' | 'unknown';
  Kind: string;
  Service: string;
  Text: string;
  Detail: string;
  Remedy: string;
}

/**
 * The counts of calls are several seconds old. If the intentions now allow every call, observed denials are therefore
 * only a warning.
 */
export function discountOldDenials(steps: CallStep[]): CallStep[] {
  const intentions = steps.filter(({ Kind }) => Kind.startsWith('intention-'));
  if (intentions.length === 0 || intentions.some(({ Status }) => Status !== 'passing')) return steps;
  return steps.map((step) => (step.Kind === 'calls-denied' ? { ...step, ...deniedEarlier } : step));
}

const deniedEarlier = {
  Status: 'warning',
  Kind: 'calls-denied-earlier',
  Text: 'The destination denied recent calls, but the intentions allow them now',
  Remedy: "Wait for new calls. If they are denied too, look at the log of the destination's sidecar",
} as const;

const register = '请使用 connect.sidecar_service 注册该服务，并启动网格代理';
const connect = '请排除网格代理所报告的错误；如果没有这样的错误，请查看目标服务的日志';
const allow = '请创建指定这两个服务的访问意图以允许调用';

/** The agent sends English texts (StepKinds.cs). They are the fallback for kinds that have no translation here. */
const chinese: Record<string, [text: string, remedy?: string]> = {
  'source-missing': ['目录中没有令牌可读取的调用方边车', register],
  'source-undeclared': [
    '调用方的某个边车未将目标服务声明为上游',
    '请在调用方注册信息的 proxy.upstreams 中添加目标服务',
  ],
  'source-declared': ['调用方已将目标服务声明为上游，或无需声明'],
  'source-routed': ['网关有指向目标服务的监听器或路由'],
  'source-unrouted': ['网关没有指向目标服务的监听器或路由', '请将目标服务加入网关的配置条目或路由'],
  'route-found': ['路由指向以下目标'],
  'intention-allows': ['访问意图允许此调用'],
  'intention-default-allows': ['没有适用的访问意图，默认策略允许此调用'],
  'intention-conditional': [
    '访问意图按路径、方法、请求头或 JWT 判定每个请求',
    '请将请求与 service-intentions 条目对照',
  ],
  'intention-denies': ['访问意图拒绝此调用', allow],
  'intention-default-denies': ['没有适用的访问意图，默认策略拒绝此调用', allow],
  'instances-healthy': ['有健康的实例接收调用'],
  'instances-missing': ['网格中没有令牌可读取的该服务实例', register],
  'instances-subset-empty': ['没有实例符合子集的过滤条件', '请修正 service-resolver 的过滤条件，或边车的标签和元数据'],
  'instances-unhealthy': ['没有健康的实例', '请修复失败的检查所报告的问题'],
  'certificate-valid': ['边车的证书有效'],
  'certificate-expired': ['某个边车的证书已过期', '请在其 Agent 的日志中查看未签发新证书的原因'],
  'proxy-current': ['网格代理已获得最新配置'],
  'proxy-rejecting': ['某个网格代理拒绝其配置', '请从配置条目或注册信息中移除网格代理指出的内容'],
  'proxy-no-listener': ['某个边车无法打开端口', '请停止占用该端口的程序，或为边车更换端口'],
  'proxy-disconnected': ['某个网格代理与其 Agent 之间没有 xDS 流', '请确认它正在运行，且能访问 Agent 的 gRPC 端口'],
  'proxy-behind': ['某个网格代理正在等待最新配置', '如果持续如此，请查看其 Agent 的日志'],
  'proxy-unreported': [
    '某个网格代理的状态未知',
    '需要 agent:read 权限，且 Agent 和服务器均为 Praetor；新领导者在 30 秒后获知',
  ],
  'gateway-down': ['网关已停止，或无法连接其 Agent', '请启动网关或查看其日志；如已下线，请将其注销'],
  'gateway-no-listener': ['网关没有监听器，或无法打开端口', '请检查网关的监听器、路由、证书和 ACL 令牌'],
  'gateway-certificate': [
    '网关的证书需要更换',
    '请在网关所在的主机上运行 `praetor gateway update`，或替换其文件或配置条目中的证书；网关无需重启',
  ],
  'calls-unknown': ['最近未观测到调用', '请发送一些调用以确认其是否正常；只有内置网格代理会上报调用'],
  'calls-pass': ['观测到的调用成功'],
  'calls-fail': ['观测到的调用多数失败', connect],
  'calls-degraded': ['观测到的调用部分失败', connect],
  'calls-failed-last': ['最近观测到的调用失败', connect],
  'calls-denied': ['目标服务拒绝了观测到的调用', '请用访问意图允许这些调用，或让调用方停止发送'],
  'calls-denied-earlier': [
    '目标服务拒绝了最近的调用，但访问意图现已允许这些调用',
    '请等待新的调用；如果仍被拒绝，请查看目标服务边车的日志',
  ],
  'calls-slow': ['观测到的调用部分缓慢'],
  unexamined: ['调用的某个环节无法检查'],
};

export function inChinese(step: CallStep): CallStep {
  const [Text = step.Text, Remedy = step.Remedy] = chinese[step.Kind] ?? [];
  return { ...step, Text, Remedy };
}
