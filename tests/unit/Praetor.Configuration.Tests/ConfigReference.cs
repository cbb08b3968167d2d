using System.Text;
using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.TestKit.Documentation;

namespace Praetor.Configuration.Tests;

/// <summary>Writes docs/reference/config.md from the declarations of the keys.</summary>
internal static class ConfigReference
{
    public static string Page()
    {
        var page = new StringBuilder(
            """
            <!-- Generated from src/Praetor.Configuration/Keys. Do not edit. To update it, run Praetor.Configuration.Tests with PRAETOR_WRITE_DOCS=1. -->

            # Agent settings

            This page lists every setting of an agent's configuration files. Write the files in HCL (version 1) or JSON, and pass them to [`praetor agent`](commands/agent.md) with `-config-file` or `-config-dir`.
            To check the files without starting an agent, run [`praetor validate`](commands/validate.md).

            A dot in the name of a setting stands for a block. For example, this file sets `datacenter` and `dns_config.max_stale`:

            ```hcl
            datacenter = "east"

            dns_config {
              max_stale = "10s"
            }
            ```

            - A **duration** is a string with a unit, such as `"500ms"`, `"10s"`, `"5m"` or `"72h"`.
            - A **reloadable** setting takes effect when you run [`praetor reload`](commands/reload.md). Other settings need a restart. The definitions of services and checks are reloaded as a whole.
            - A **go-sockaddr template** selects an address of the host. An example is `{{ GetPrivateIP }}`.
            - The agent logs a warning at startup if you use a setting that is not implemented, or that applies only to the other agent role.

            The agent reads its sources in the following order. A later value replaces an earlier value, but lists and maps are combined.

            1. Flags that take lists
            2. Configuration files, in the order of the command line
            3. All other flags
            4. The `-hcl` flags

            ## Empty, zero and extreme values

            The type of a setting determines its range, unless its description says otherwise. A value outside of a stated minimum or maximum is an error.
            If the description says that the agent limits a value, or that a value counts as another one, the agent starts with the replacement.

            | Type | Range | Empty or zero value |
            | --- | --- | --- |
            | bool | `true` or `false` | An empty value is an error. |
            | int | A 64-bit integer. Most settings limit the value to 2147483647, with a warning. | The description gives the meaning of 0. A negative value counts as 0. |
            | uint | An integer that is not negative | The description gives the meaning of 0. |
            | float | Any number | The description gives the meaning of 0. A negative rate means no limit. |
            | duration | Up to 2562047h | The description gives the meaning of `"0s"`. A negative value counts as 0. An empty string is an error. |
            | string | Any text | An empty string clears the value of an earlier source. If the setting has a default, the description gives the meaning. |
            | list, map or object | Any size | An empty value adds nothing to the earlier sources. In a list or a map of strings, `null` is an empty string. |

            A setting whose value is `null` is not set. In the definition of a service or a check, 0 and negative numbers mean what they mean in the HTTP API.

            """.ReplaceLineEndings("\n")
        );
        var blocks = AgentKeys.Schema.Keys.ToLookup(key => key.Path.Split('.') is [var block, _, ..] ? block : "");
        foreach (var block in blocks.OrderBy(block => block.Key, StringComparer.Ordinal))
        {
            Table(page, block.Key.Length == 0 ? "Top-level settings" : $"The `{block.Key}` block", block);
        }

        Table(page, "Health check definition: `check` and `checks`", CheckDefinitionKeys.Schema.Keys);
        Table(page, "Service definition: `service` and `services`", ServiceDefinitionKeys.Schema.Keys);
        Table(page, "Tagged address of a service: `tagged_addresses`", ServiceAddressKeys.Schema.Keys);
        Table(page, "Named port of a service: `ports`", NamedPortKeys.Schema.Keys);
        Table(page, "Proxy of a service: `proxy`", ProxyKeys.Schema.Keys);
        Table(page, "Upstream of a proxy: `upstreams`", UpstreamKeys.Schema.Keys);
        Table(page, "Exposed path of a proxy: `expose.paths`", ExposePathKeys.Schema.Keys);
        return page.ToString();
    }

    private static void Table(StringBuilder page, string title, IEnumerable<ConfigKey> keys)
    {
        page.Append("\n## ").Append(title).Append("\n\n");
        page.Append("| Setting | Type | Default | Description |\n| --- | --- | --- | --- |\n");
        foreach (var key in keys)
        {
            var description = ReferencePage.ToMarkdown(key.Help) + key.RangeText + Remarks(key);
            page.Append("| ")
                .AppendJoin(" | ", Code(key.Path), key.TypeName, Code(key.DefaultText), description)
                .Append(" |\n");
        }
    }

    private static string Remarks(ConfigKey key)
    {
        List<string> remarks =
        [
            key.Effect switch
            {
                KeyEffect.Yes => "",
                KeyEffect.None => "**No effect, as in Consul's free edition.**",
                _ => "**Not implemented.**",
            },
            key.Standing == KeyStanding.Deprecated ? "**Deprecated.**" : "",
            key.IsSecret ? "Keep the value secret." : "",
            key.IsTemplate ? "The value can be a go-sockaddr template." : "",
            key.Side switch
            {
                ConfigSide.Server => "Servers only.",
                ConfigSide.Client => "Client agents only.",
                _ => "",
            },
            key.IsReloadable ? "Reloadable." : "",
            key.FlagName is null ? "" : $"Flag: `-{key.FlagName}`.",
            .. key.Aliases.Select(alias => $"Alias: `{alias}`."),
        ];
        return string.Concat(remarks.Where(remark => remark.Length > 0).Select(remark => " " + remark));
    }

    private static string Code(string text) => text.Length == 0 ? "" : $"`{text}`";
}
