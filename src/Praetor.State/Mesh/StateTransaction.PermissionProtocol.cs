using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>Why an entry of intentions with permissions is refused: its destination does not speak HTTP. Null for any other entry.</summary>
    private string? FaultOfPermissionProtocol(ConfigEntry entry)
    {
        if (
            entry.Kind != ConfigEntryKinds.ServiceIntentions
            || entry.As<ServiceIntentions>().Sources?.Any(static it => it.Permissions is { Count: > 0 }) != true
        )
        {
            return null;
        }

        string?[] choices =
        [
            Find(ConfigEntryKinds.ServiceDefaults, entry.Name)?.As<ServiceDefaults>().Protocol,
            Find(ConfigEntryKinds.ProxyDefaults, ProxyDefaults.Global)?.As<ProxyDefaults>().Protocol,
        ];
        var protocol = NameCase.Lower(Array.Find(choices, static it => it is { Length: > 0 }) ?? "tcp");
        return protocol is "http" or "http2" or "grpc"
            ? null
            : $"service {GoQuote.Quote(entry.Name)} has protocol {GoQuote.Quote(protocol)}, which is incompatible with L7 intentions permissions";

        ConfigEntry? Find(string kind, string name) => Schema.ConfigEntries.Find(_store, Keys.Of(kind, name));
    }
}
