using Praetor.Model.Catalog;
using Praetor.Model.Journal;
using Praetor.Server.Catalog;
using Praetor.State;

namespace Praetor.Server.Journal;

/// <summary>The part of <see cref="ChangeEvents"/> for nodes, instances and checks. Pure.</summary>
internal static class CatalogEvents
{
    private static readonly (string Name, Func<Node, string> Text)[] NodeFields =
    [
        ("id", static it => it.ID),
        ("address", static it => it.Address),
        ("tagged addresses", static it => FormatMap(it.TaggedAddresses)),
        ("meta", static it => FormatMap(it.Meta)),
    ];

    private static readonly (string Name, Func<NodeService, string> Text)[] ServiceFields =
    [
        ("address", FormatAddress),
        ("tags", static it => $"[{string.Join(", ", it.Tags ?? [])}]"),
        ("weights", static it => $"{it.Weights?.Passing}/{it.Weights?.Warning}"),
        ("meta", static it => FormatMap(it.Meta)),
    ];

    public static JournalEvent FromNode(RecordChange change, Node node) =>
        new()
        {
            Kind = JournalKinds.Node,
            Action = ChangeEvents.GetAction(change),
            Name = node.Name,
            Node = node.Name,
            Detail = ChangeEvents.Shortened(
                change is (Node before, not null, _) ? Differences((before, node), NodeFields) : node.Address
            ),
        };

    /// <summary>
    /// If another service reuses the instance ID, its readers must not see the fields of the previous service.
    /// </summary>
    public static JournalEvent FromService(RecordChange change, NodeService service) =>
        new()
        {
            Kind = JournalKinds.Service,
            Action = ChangeEvents.GetAction(change),
            Name = service.ID,
            Node = change.Node,
            Service = service.Service,
            Detail = ChangeEvents.Shortened(
                change is (NodeService before, not null, _) && before.Service == service.Service
                    ? Differences((before, service), ServiceFields)
                    : FormatAddress(service)
            ),
        };

    /// <summary>
    /// Returns null if the status is unchanged, because the output of many checks differs at every run.
    /// </summary>
    public static JournalEvent? FromCheck(RecordChange change, HealthCheck check)
    {
        var after = change.After as HealthCheck;
        if ((change.Before as HealthCheck)?.Status == after?.Status)
        {
            return null;
        }

        var isMember = check is { CheckID: MemberRegistration.SerfHealth, ServiceID: "" };
        return new()
        {
            Kind = isMember ? JournalKinds.Member : JournalKinds.Check,
            Action = isMember ? ChooseMemberAction(change) : ChangeEvents.GetAction(change),
            Name = check.CheckID,
            Node = check.Node,
            Service = check.ServiceName,
            Status = after?.Status ?? "",
            Detail = ChangeEvents.Shortened(after?.Output ?? ""),
        };
    }

    private static string ChooseMemberAction(RecordChange change) =>
        change switch
        {
            { After: null } => "left",
            { After: HealthCheck { Status: not HealthStatus.Passing } } => "failed",
            { Before: null } => "joined",
            _ => "recovered",
        };

    private static string Differences<T>((T Before, T After) versions, (string Name, Func<T, string> Text)[] fields) =>
        string.Join(
            "; ",
            from field in fields
            let texts = (Before: field.Text(versions.Before), After: field.Text(versions.After))
            where texts.Before != texts.After
            select $"{field.Name}: {texts.Before} -> {texts.After}"
        );

    private static string FormatAddress(NodeService service) =>
        service.EffectivePort == 0 ? service.Address : $"{service.Address}:{service.EffectivePort}";

    private static string FormatMap(IReadOnlyDictionary<string, string>? map) =>
        $"[{string.Join(", ", map?.Select(static it => $"{it.Key}={it.Value}") ?? [])}]";
}
