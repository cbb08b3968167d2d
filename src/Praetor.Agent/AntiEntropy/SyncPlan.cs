using Praetor.Agent.Local;
using Praetor.Model.Catalog;

namespace Praetor.Agent.AntiEntropy;

/// <summary>
/// Uses the sync flags of a view to decide what to write to the catalog. Pure. The pending items are listed once per
/// round. Each request is built just before it is sent, because earlier requests and clients change the view.
/// </summary>
internal static class SyncPlan
{
    /// <summary>
    /// Lists the services and checks to write. The lists may be written concurrently, but the items of each list must
    /// be written in order. A service precedes its checks, most of which are part of the service's request.
    /// </summary>
    public static IReadOnlyList<IReadOnlyList<PendingSync>> Pending(LocalView view)
    {
        var services = view.DueServices.ToDictionary(
            static id => id,
            static id => new List<PendingSync> { PendingSync.ForService(id) },
            StringComparer.Ordinal
        );
        var alone = new List<List<PendingSync>>();
        foreach (var entry in view.DueChecks.OrderBy(static it => it.Registration))
        {
            var item = PendingSync.ForCheck(entry.Check.CheckID);
            if (services.TryGetValue(entry.Check.ServiceID, out var items))
            {
                items.Add(item);
            }
            else
            {
                alone.Add([item]);
            }
        }

        return [.. view.DueServices.Select(id => services[id]), .. alone];
    }

    /// <summary>Returns the request that an item needs now, or null if it needs none.</summary>
    public static SyncStep? PlanStep(PendingSync item, LocalView view, LocalNode node, SyncTokens tokens) =>
        item switch
        {
            { ServiceId: { } id } => view.Services.TryGetValue(id, out var service)
                ? PlanStep(service, view, node, tokens)
                : null,
            { CheckId: { } id } => view.Checks.TryGetValue(id, out var check)
                ? PlanStep(check, view, node, tokens)
                : null,
            _ => view.IsNodeInSync ? null : new SyncStep.Register(NodeRegistration(view, node, tokens), null, []),
        };

    /// <summary>The request that registers the node alone.</summary>
    public static RegisterRequest NodeRegistration(LocalView view, LocalNode node, SyncTokens tokens) =>
        Registration(view, node) with
        {
            Token = tokens.OwnToken,
        };

    private static SyncStep? PlanStep(ServiceEntry entry, LocalView view, LocalNode node, SyncTokens tokens) =>
        entry.IsDeleted ? RemoveService(view, node, tokens, entry)
        : entry.IsInSync || entry.AwaitsCentralConfig || view.IsWithheld(entry) ? null
        : RegisterService(view, node, tokens, entry);

    private static SyncStep? PlanStep(CheckEntry entry, LocalView view, LocalNode node, SyncTokens tokens) =>
        entry.IsDeleted ? RemoveCheck(view, node, tokens, entry)
        // The check's request would contain its service.
        : entry.IsInSync
        || view.Service(entry.Check.ServiceID) is { AwaitsCentralConfig: true }
        || view.IsWithheld(entry)
            ? null
        : RegisterCheck(view, node, tokens, entry);

    private static SyncStep.RemoveService RemoveService(
        LocalView view,
        LocalNode node,
        SyncTokens tokens,
        ServiceEntry entry
    )
    {
        var id = entry.Service.ID;
        var (first, second) = TokensToRemove(entry.Token, entry.Source, view.ServicesIgnoringCase(id).Any(), tokens);
        return new(Removal(node, first) with { ServiceID = id }, entry, second);
    }

    private static SyncStep.RemoveCheck RemoveCheck(LocalView view, LocalNode node, SyncTokens tokens, CheckEntry entry)
    {
        var id = entry.Check.CheckID;
        var (first, second) = TokensToRemove(entry.Token, entry.Source, view.ChecksIgnoringCase(id).Any(), tokens);
        return new(Removal(node, first) with { CheckID = id }, entry, second);
    }

    public static DeregisterRequest Removal(LocalNode node, string token) =>
        new()
        {
            Datacenter = node.Datacenter,
            Node = node.Name,
            Token = token,
        };

    private static SyncStep.Register RegisterService(
        LocalView view,
        LocalNode node,
        SyncTokens tokens,
        ServiceEntry entry
    )
    {
        var token = tokens.Get(entry);
        CheckEntry[] checks =
        [
            .. view.GetChecks(entry.Service.ID).Where(check => !check.IsInSync && tokens.Get(check) == token),
        ];
        return new SyncStep.Register(
            WithChecks(Registration(view, node) with { Service = entry.Service, Token = token }, checks),
            entry,
            checks
        );
    }

    private static SyncStep.Register RegisterCheck(
        LocalView view,
        LocalNode node,
        SyncTokens tokens,
        CheckEntry entry
    ) =>
        new(
            WithChecks(
                Registration(view, node) with
                {
                    Service = ServiceFor(entry, view),
                    Token = tokens.Get(entry),
                },
                [entry]
            ),
            null,
            [entry]
        );

    /// <summary>
    /// Returns the service to include in a check's request, so that a catalog that has lost the service accepts the
    /// check. Returns null if the catalog controls the service's tags, which the agent's older tags would overwrite.
    /// </summary>
    private static NodeService? ServiceFor(CheckEntry entry, LocalView view) =>
        view.Service(entry.Check.ServiceID) is { } owner && !(owner.IsInSync && owner.Service.EnableTagOverride)
            ? owner.Service
            : null;

    private static RegisterRequest Registration(LocalView view, LocalNode node) =>
        new()
        {
            Datacenter = node.Datacenter,
            ID = node.Id,
            Node = node.Name,
            Address = node.Address,
            TaggedAddresses = node.TaggedAddresses,
            NodeMeta = node.Meta,
            Locality = node.Locality,
            SkipNodeUpdate = view.IsNodeInSync,
        };

    private static RegisterRequest WithChecks(RegisterRequest request, IReadOnlyList<CheckEntry> checks) =>
        checks switch
        {
            [] => request,
            [var only] => request with { Check = only.Check },
            _ => request with { Checks = [.. checks.Select(static entry => entry.Check)] },
        };

    /// <summary>
    /// Chooses a token and a fallback. A service's token is often deleted with the service, so the fallback is the
    /// agent token. An API entry gets no fallback if its ID differs only in case from that of a live entry. The catalog
    /// has one record for both, which may belong to the live entry.
    /// </summary>
    private static (string First, string Second) TokensToRemove(
        string token,
        EntrySource source,
        bool hasLiveSpelling,
        SyncTokens tokens
    )
    {
        var isShared = tokens.AreEnforced && source == EntrySource.Api && hasLiveSpelling;
        var first =
            token.Length > 0 ? token
            : isShared ? tokens.Default
            : tokens.OwnToken;
        return (first, isShared ? first : tokens.OwnToken);
    }
}
