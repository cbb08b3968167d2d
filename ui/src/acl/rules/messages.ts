import { plural } from '../../i18n/format';
import { defineMessages } from '../../i18n/messages';

export const useText = defineMessages(
  {
    line: (line: number) => `Line ${line}:`,
    unfinished: 'The last rule is not complete.',
    unexpected: (text: string) => `${text} is not expected here.`,
    level: (text: string) => `Instead of ${text} write "read", "write", "deny" or, for keys, "list".`,
    needsName: (text: string) => `The form is ${text} "name" { policy = "read" }.`,
    takesNoName: (text: string) => `The form is ${text} = "read".`,
    noPolicy: (text: string) => `The rule for ${text} needs a line such as policy = "read".`,
    repeated: (text: string) => `${text} is set more than once. Keep only one.`,
    unknown: (text: string) => `${text} is not known here. It neither allows nor denies anything.`,
    star: (text: string) => `The * in ${text} is not a wildcard. Use a _prefix rule without it.`,
    exact: (text: string) =>
      `This matches only the name ${text}. Use a _prefix rule to match all names with this prefix.`,
    slash: (text: string) => `${text} matches only keys whose name begins with a slash.`,
    noProblem: 'No problem found.',
    example: 'HCL or JSON, such as key_prefix "app/" { policy = "read" }.',
    completion: 'Press Ctrl-Space for suggestions.',
    matches: 'Matching names',
    matchesIn: (dc: string) => `Among the names that you can read in ${dc}`,
    noRules: 'Rules about keys, services and nodes appear here with what they match.',
    matchCount: (count: number) => plural(count, 'name'),
    beside: (count: number, prefix: string, example: string) =>
      `Also matches ${plural(count, 'key')} outside the folder, such as ${example}. For the folder alone, write "${prefix}/".`,
  },
  {
    line: (line) => `第 ${line} 行：`,
    unfinished: '最后一条规则不完整。',
    unexpected: (text) => `此处不应出现 ${text}。`,
    level: (text) => `请将 ${text} 改为 "read"、"write" 或 "deny"，键还可使用 "list"。`,
    needsName: (text) => `正确格式为 ${text} "name" { policy = "read" }。`,
    takesNoName: (text) => `正确格式为 ${text} = "read"。`,
    noPolicy: (text) => `${text} 的规则缺少 policy = "read" 这样的设置。`,
    repeated: (text) => `${text} 被重复设置，请只保留一处。`,
    unknown: (text) => `无法识别 ${text}，它不会允许或拒绝任何操作。`,
    star: (text) => `${text} 中的 * 不是通配符。请去掉它并使用 _prefix 规则。`,
    exact: (text) => `此规则仅匹配名称 ${text}。匹配前缀请使用 _prefix 规则。`,
    slash: (text) => `${text} 仅匹配名称以斜杠开头的键。`,
    noProblem: '未发现问题。',
    example: 'HCL 或 JSON，例如 key_prefix "app/" { policy = "read" }。',
    completion: '按 Ctrl-Space 显示补全。',
    matches: '匹配的名称',
    matchesIn: (dc) => `仅限你在 ${dc} 中可读的内容`,
    noRules: '关于键、服务和节点的规则及其匹配项会显示在这里。',
    matchCount: (count) => `${count} 项`,
    beside: (count, prefix, example) =>
      `还匹配该文件夹之外的 ${count} 个键，例如 ${example}。如果只想匹配该文件夹，请写成 "${prefix}/"。`,
  },
);
