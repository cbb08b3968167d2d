using System.Text;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Operations;
using Praetor.State;

namespace Praetor.Server.ExternalChecks;

/// <summary>
/// Records that a leader's probe of a definition has passed. Until then, a failure may only mean that the servers
/// cannot probe the service, for example because they lack its CA certificate. Pure.
/// </summary>
/// <remarks>
/// The check's status proves nothing, because consul-esm or a registration may have written it. The records are system
/// metadata, which clients cannot write and which Consul's servers store alike, so they need no cluster version.
/// </remarks>
internal static class PassRecords
{
    public const string KeyPrefix = "praetor-external-passed/";

    /// <summary>Returns null for a check that never deregisters a service, and therefore needs no record.</summary>
    public static string? DeriveKey(HealthCheck check)
    {
        if (check.ServiceID.Length == 0 || check.Definition.DeregisterCriticalServiceAfter.Nanoseconds <= 0)
        {
            return null;
        }

        // The JSON form omits empty fields, so a release that adds a field still derives the same key.
        var definition = Encoding.UTF8.GetString(GoJson.Encode(check.Definition, GoJson.Compact));
        string[] parts = [check.Node, check.CheckID, check.ServiceID, definition];
        return KeyPrefix + UuidText.Derive(string.Concat(parts.Select(static it => GoQuote.QuoteWhole(it))));
    }

    public static bool IsStored(string key, StateView view) => view.SystemMetadata(null, key).Value is not null;

    public static IEnumerable<string> ListKeys(StateView view) =>
        view.ListSystemMetadata()
            .Select(static it => it.Key)
            .Where(static it => it.StartsWith(KeyPrefix, StringComparison.Ordinal));

    public static SystemMetadataRequest CreateCommand(string key, bool hasPassed) =>
        new()
        {
            Op = hasPassed ? "upsert" : "delete",
            Entry = new() { Key = key, Value = "true" },
        };
}
