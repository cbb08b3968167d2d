using System.Text;
using System.Text.Json.Nodes;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Sessions;
using Praetor.Server.Catalog;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.Catalog;

/// <summary>
/// Goal: Praetor applies session checks exactly as Consul 1.22 does, because both products apply the same Raft log.
/// Method: repeat the writes that Consul received, with Consul's session IDs and Raft indexes. After each write, the
/// node's checks, the index of their query and the node's sessions must equal Consul's.
/// </summary>
public sealed class SessionCheckHistoryTests
{
    private const ulong FirstIndex = 23;

    [Fact]
    public void Twelve_recorded_histories_give_the_checks_and_sessions_of_Consul()
    {
        var histories = File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "Captures", "session-checks.jsonl"));
        var store = new StateStore();
        var index = FirstIndex;

        Assert.Equal(12, histories.Length);
        foreach (var history in histories.Select(static it => JsonNode.Parse(it)))
        {
            foreach (var step in At(history, "steps").AsArray())
            {
                Apply(store, index++, step);
                AssertState(store.View(), step, $"{At(history, "what")}, after {At(step, "path")}");
            }
        }
    }

    private static void Apply(StateStore store, ulong index, JsonNode? step)
    {
        var isAccepted = (int)At(step, "status") == 200;
        using var transaction = store.Begin(index);
        var outcome = WriteOutcome.Done;
        switch ($"{At(step, "path")}".Split('/'))
        {
            case [.., "register"]:
                var request = GoJson.Decode<RegisterRequest>(ToBytes(At(step, "body")));
                outcome = transaction.EnsureRegistration(CatalogRules.Apply(request).Value);
                break;
            case [.., "create"]:
                var id = isAccepted ? $"{At(At(step, "response"), "ID")}" : "rejected";
                outcome = transaction.SessionCreate(GoJson.Decode<Session>(ToBytes(At(step, "body"))) with { ID = id });
                break;
            case [.., "destroy", var destroyed]:
                transaction.SessionDestroy(destroyed);
                break;
        }

        Assert.Equal(isAccepted, outcome.IsDone);
        if (isAccepted)
        {
            transaction.Commit();
        }
    }

    private static void AssertState(StateView view, JsonNode? step, string where)
    {
        var recorded = At(step, "checks")
            .AsArray()
            .Select(static it => GoJson.Decode<HealthCheck>(ToBytes(it)))
            .ToList();
        var checks = view.NodeChecks(null, recorded[0].Node, peer: "");
        var sessions = view.NodeSessions(null, recorded[0].Node).Value.Select(static it => it.ID);

        Assert.Equal(
            Describe((ulong)At(step, "index"), recorded, At(step, "sessions").AsArray().Select(static it => $"{it}")),
            Describe(checks.Index, checks.Value, sessions)
        );

        string Describe(ulong index, IEnumerable<HealthCheck> all, IEnumerable<string> ids) =>
            $"{where}: index {index}, sessions [{string.Join(' ', ids)}], checks "
            + Encoding.UTF8.GetString(
                GoJson.EncodeList([.. all.Select(static it => it with { ServiceTags = [] })], GoJson.Compact)
            );
    }

    private static JsonNode At(JsonNode? parent, string name) => parent?[name] ?? throw new KeyNotFoundException(name);

    private static byte[] ToBytes(JsonNode? json) => Encoding.UTF8.GetBytes($"{json}");
}
