using System.Net;
using System.Text.Json.Nodes;
using Praetor.Foundation.Wire;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Journal;
using Praetor.Model.Json;
using Praetor.Model.Settings;
using Praetor.RestClient;

namespace Praetor.Apply.Types;

/// <summary>Three of the cluster's settings. They always exist, so they are never created or deleted.</summary>
internal sealed class SettingType() : ObjectType("settings")
{
    private const string Backups = "backups";
    private const string Journal = "journal";
    private const string Checks = "external-checks";

    private static readonly string[] Names = [Backups, Journal, Checks];

    public override ManagedObject Parse(string name, string text, bool isHcl) =>
        name switch
        {
            Backups => Create(JsonBodies.ReadFile<StoredBackupPlan>(text)),
            Checks => Create(JsonBodies.ReadFile<ExternalCheckSetting>(text)),
            // Only the leader knows the default of this list, so a file without the list could not be compared.
            Journal => JsonBodies.ReadFile<JournalPrefixes>(text) is { Except: not null } prefixes
                ? Create(prefixes)
                : throw new JsonFormatException("the list Except is required. The servers' default is [\"vault/\"]"),
            _ => throw new JsonFormatException($"the settings are {Backups}, {Journal} and {Checks}"),
        };

    public override async Task ReadAsync(ClusterApi api, ClusterState state)
    {
        foreach (var name in Names.Where(it => state.Covers.Includes(new(this, it))))
        {
            var response = await api.SendAsync(ClusterApi.Read(GetPath(name)));
            if (response.Status == HttpStatusCode.NotFound)
            {
                throw new ApiException(
                    "only Praetor has settings/, and the agent is Consul. Remove settings/ from \"covers\""
                );
            }

            var json = ClusterApi.ToJson(response, GetPath(name));
            state.Add(
                name switch
                {
                    Backups => Create(JsonBodies.ToRecord<BackupSettings>(json).Plan),
                    Journal => Create(JsonBodies.ToRecord<JournalPrefixes>(json)),
                    _ => Create(
                        new ExternalCheckSetting { Networks = JsonBodies.ToRecord<ExternalCheckReport>(json).Networks }
                    ),
                }
            );
        }
    }

    public override string? Validate(ManagedObject wanted, ManagedObject? stored) =>
        wanted.Name switch
        {
            Backups => JsonBodies.ToRecord<StoredBackupPlan>(ToBody(wanted)).Fault(),
            Journal => JsonBodies.ToRecord<JournalPrefixes>(ToBody(wanted)).Fault(),
            _ => JsonBodies.ToRecord<ExternalCheckSetting>(ToBody(wanted)).Fault(),
        };

    public override async Task<string?> WriteAsync(ClusterApi api, Step step)
    {
        var item = step.Changes[0].Subject;
        await api.PutAsync(GetPath(item.Name), ToBody(item));
        return null;
    }

    private static string GetPath(string name) =>
        name switch
        {
            Backups => "/v1/praetor/backup-plan",
            Journal => "/v1/praetor/journal/prefixes",
            _ => "/v1/praetor/external-checks",
        };

    private static List<string> ToSet(IReadOnlyList<string>? items) =>
        [.. (items ?? []).Distinct().Order(StringComparer.Ordinal)];

    private static JsonObject WithEmptyLists<T>(T record)
        where T : IJsonRecord<T> => JsonBodies.Parse(GoJson.Encode(record, GoJson.Compact)).AsObject();

    private ManagedObject Create(StoredBackupPlan plan) => new(this, Backups) { Body = JsonBodies.FromRecord(plan) };

    private ManagedObject Create(JournalPrefixes prefixes) =>
        new(this, Journal)
        {
            Body = WithEmptyLists(new JournalPrefixes { Keep = ToSet(prefixes.Keep), Except = ToSet(prefixes.Except) }),
        };

    private ManagedObject Create(ExternalCheckSetting setting) =>
        new(this, Checks) { Body = WithEmptyLists(new ExternalCheckSetting { Networks = ToSet(setting.Networks) }) };
}
