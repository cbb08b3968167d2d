using System.Text;
using System.Text.Json.Nodes;
using Praetor.Cli.Running;
using Praetor.Model.ConfigEntries;
using Praetor.RestClient;

namespace Praetor.Cli.Services;

/// <summary>
/// Sets the protocol in the <c>service-defaults</c> config entry of a service. All instances share that config entry, so
/// <c>services remove</c> keeps it.
/// </summary>
internal sealed class ServiceProtocol(ApiClient client, string service)
{
    public static bool IsKnown(string protocol) => protocol is "tcp" or "http" or "http2" or "grpc";

    /// <summary>Whether the config entry already has this protocol.</summary>
    /// <exception cref="CommandException">The config entry has another protocol.</exception>
    public async Task<bool> IsSetAsync(string protocol, CancellationToken cancellationToken) =>
        HasProtocol(await FindAsync(cancellationToken), protocol);

    /// <summary>Keeps the other fields of an existing config entry.</summary>
    /// <exception cref="CommandException">The config entry has another protocol, or cannot be written.</exception>
    public async Task SetAsync(string protocol, CancellationToken cancellationToken)
    {
        var entry =
            await FindAsync(cancellationToken)
            ?? new JsonObject { ["Kind"] = ConfigEntryKinds.ServiceDefaults, ["Name"] = service };
        if (HasProtocol(entry, protocol))
        {
            return;
        }

        entry["Protocol"] = protocol;
        var index = entry["ModifyIndex"]?.GetValue<ulong>() ?? 0;
        var isWritten = await client
            .ConfigEntries.WriteAsync(Encoding.UTF8.GetBytes(entry.ToJsonString()), index, CancellationToken.None)
            .OrFailAsync("Error setting the protocol");

        // Another instance may have been added at the same time.
        if (!isWritten && !await IsSetAsync(protocol, cancellationToken))
        {
            throw new CommandException(
                $"The config entry service-defaults/{service} has just changed. Run the command again."
            );
        }
    }

    private bool HasProtocol(JsonNode? entry, string protocol) =>
        $"{entry?["Protocol"]}" switch
        {
            "" => false,
            var same when same.Equals(protocol, StringComparison.OrdinalIgnoreCase) => true,
            var other => throw new CommandException(
                $"{service} already has the protocol {other}, not {protocol}. Leave out -protocol, or change the config entry service-defaults/{service} with `praetor config write`."
            ),
        };

    private Task<JsonNode?> FindAsync(CancellationToken cancellationToken) =>
        client.ConfigEntries.FindAsync(ConfigEntryKinds.ServiceDefaults, service, cancellationToken);
}
