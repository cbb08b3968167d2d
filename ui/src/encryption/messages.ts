import { defineMessages } from '../i18n/messages';

export const useText = defineMessages(
  {
    title: 'Encryption',
    keys: 'Gossip keyring',
    noKeys: 'Gossip is not encrypted. Give every agent the same “encrypt” key from “praetor keygen”.',
    installed: (count: number, all: number) => `Installed on ${count} of ${all}`,
    primary: (count: number) => `primary on ${count}`,
    certificates: 'TLS certificates',
    formatCertificateScope: (dc: string) => `This agent and the servers of ${dc}`,
    noTls: 'These agents have no TLS certificates. Calls in the service mesh use mTLS with separate certificates.',
    meshCertificates: 'Show the certificates of the service mesh',
    noCertificate: 'No certificate',
    validUntil: (date: string) => `Valid until ${date}`,
    onlyLocal: (dc: string, reason: string) =>
      `Only the LAN pool of ${dc} is shown. Another pool did not respond completely: ${reason}`,
  },
  {
    title: '加密',
    keys: 'Gossip 密钥环',
    noKeys: 'Gossip 未加密。请用“praetor keygen”生成密钥，并配置为每个 Agent 的“encrypt”。',
    installed: (count, all) => `已安装 ${count}/${all}`,
    primary: (count) => `在 ${count} 个节点上为主密钥`,
    certificates: 'TLS 证书',
    formatCertificateScope: (dc) => `本 Agent 和 ${dc} 的服务器`,
    noTls: '这些 Agent 没有 TLS 证书。服务网格中的调用通过 mTLS 加密，并使用单独的证书。',
    meshCertificates: '查看服务网格的证书',
    noCertificate: '没有证书',
    validUntil: (date) => `有效期至 ${date}`,
    onlyLocal: (dc, reason) => `仅显示 ${dc} 的 LAN 池。其他池未完整响应：${reason}`,
  },
);
