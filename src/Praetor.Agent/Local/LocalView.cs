using System.Collections.Immutable;
using Praetor.Agent.Proxies;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;

namespace Praetor.Agent.Local;

/// <summary>
/// The services and checks of an agent at one moment. Immutable: each change is a pure function from view to
/// view, and <see cref="LocalState"/> decides which one is current.
/// </summary>
public sealed record LocalView
{
    private static readonly ImmutableSortedSet<string> NoIds = ImmutableSortedSet.Create<string>(
        StringComparer.Ordinal
    );

    /// <summary>No services and checks, and a node that the catalog does not have.</summary>
    public static readonly LocalView Empty = new();

    /// <summary>Services by ID, including deleted ones that the catalog still has.</summary>
    public ImmutableSortedDictionary<string, ServiceEntry> Services { get; private init; } =
        ImmutableSortedDictionary.Create<string, ServiceEntry>(StringComparer.Ordinal);

    /// <summary>Checks by ID, including deleted ones that the catalog still has.</summary>
    public ImmutableSortedDictionary<string, CheckEntry> Checks { get; private init; } =
        ImmutableSortedDictionary.Create<string, CheckEntry>(StringComparer.Ordinal);

    // The check IDs of each service, with the node's checks under the empty ID. An agent may have ten thousand services
    // or checks, and each anti-entropy step needs the checks of one service.
    private IdIndex CheckIds { get; init; } = IdIndex.Empty;

    // The IDs that have capital letters, by their lower case. The catalog treats all spellings of an ID as one.
    private IdIndex ServiceSpellings { get; init; } = IdIndex.Empty;
    private IdIndex CheckSpellings { get; init; } = IdIndex.Empty;

    /// <summary>The IDs of the services that have to be written to the catalog or removed from it.</summary>
    public ImmutableSortedSet<string> UnsyncedServices { get; private init; } = NoIds;

    /// <summary>The IDs of the checks that have to be written to the catalog or removed from it.</summary>
    public ImmutableSortedSet<string> UnsyncedChecks { get; private init; } = NoIds;

    // The checks that have an OutputDue, earliest first. There may be thousands, and the agent needs the earliest after
    // every change.
    private ImmutableSortedSet<(TimeSpan Due, string Id)> DeferredOutputs { get; init; } =
        ImmutableSortedSet.Create<(TimeSpan, string)>(
            Comparer<(TimeSpan Due, string Id)>.Create(
                static (left, right) =>
                    left.Due != right.Due ? left.Due.CompareTo(right.Due) : string.CompareOrdinal(left.Id, right.Id)
            )
        );

    // The IDs of the alias checks: all of them, those that name a node, and by the ID of the aliased service.
    private ImmutableSortedSet<string> AliasIds { get; init; } = NoIds;
    private ImmutableSortedSet<string> NodeAliasIds { get; init; } = NoIds;
    private IdIndex AliasesByTarget { get; init; } = IdIndex.Empty;

    // The members of ProxyIds whose config entries are not known yet.
    private ImmutableSortedSet<string> AwaitingIds { get; init; } = NoIds;

    /// <summary>The IDs of the proxies and gateways to which central config entries may apply.</summary>
    public ImmutableSortedSet<string> ProxyIds { get; private init; } = NoIds;

    /// <summary>The IDs of the sidecars that expose the checks of their services.</summary>
    internal ImmutableSortedSet<string> ExposingIds { get; private init; } = NoIds;

    /// <summary>The checks that are sent through a sidecar, by ID.</summary>
    public ImmutableSortedDictionary<string, ExposedCheck> Exposed { get; init; } =
        ImmutableSortedDictionary.Create<string, ExposedCheck>(StringComparer.Ordinal);

    /// <summary>Whether the config entries for a proxy are not known yet.</summary>
    public bool AwaitsCentralConfig => !AwaitingIds.IsEmpty;

    /// <summary>Counts the registrations and removals of the services in <c>ProxyIds</c>.</summary>
    public long ProxyVersion => ProxyChanges.Count;

    /// <summary>The changes that <see cref="ProxyVersion"/> counts.</summary>
    internal ChangeTrail ProxyChanges { get; private init; } = ChangeTrail.Empty;

    /// <summary>Whether the catalog has the node's addresses and metadata as they are here.</summary>
    public bool IsNodeInSync { get; init; }

    /// <summary>
    /// The changes that can affect alias checks: added and removed services, check statuses, and the outputs of
    /// failing checks. It ignores the most common change, the output of a passing check.
    /// </summary>
    internal ChangeTrail HealthChanges { get; private init; } = ChangeTrail.Empty;

    /// <summary>Makes alias checks and proxies query the servers again after an agent token has changed.</summary>
    internal LocalView WithOtherTokens() =>
        this with
        {
            HealthChanges = HealthChanges.AddForAll(),
            ProxyChanges = ProxyChanges.AddForAll(),
        };

    /// <summary>Counts changes of any kind, from 0.</summary>
    public long Version { get; init; }

    /// <summary>The services that are not deleted, by ID.</summary>
    public IEnumerable<ServiceEntry> LiveServices => Services.Values.Where(static entry => !entry.IsDeleted);

    /// <summary>The checks that are not deleted, by ID.</summary>
    public IEnumerable<CheckEntry> LiveChecks => Checks.Values.Where(static entry => !entry.IsDeleted);

    /// <summary>The alias checks, by ID.</summary>
    public IEnumerable<CheckEntry> AliasChecks => AliasIds.Select(id => Checks[id]);

    internal bool HasAliasChecks => !AliasIds.IsEmpty;

    /// <summary>The alias checks that name a node, which may be this one.</summary>
    internal IEnumerable<CheckEntry> NodeAliasChecks => NodeAliasIds.Select(id => Checks[id]);

    /// <summary>The alias checks that name a service ID on any node, or no service for the empty ID.</summary>
    internal IEnumerable<CheckEntry> ListAliases(string serviceId) =>
        AliasesByTarget.Find(serviceId).Select(id => Checks[id]);

    /// <summary>The services that are not deleted and have any spelling of the ID.</summary>
    internal IEnumerable<ServiceEntry> ServicesIgnoringCase(string id) =>
        ListSpellings(ServiceSpellings, id).Select(Service).OfType<ServiceEntry>();

    /// <summary>The checks that are not deleted and have any spelling of the ID.</summary>
    internal IEnumerable<CheckEntry> ChecksIgnoringCase(string id) =>
        ListSpellings(CheckSpellings, id).Select(Check).OfType<CheckEntry>();

    /// <summary>A service; null if it does not exist or is deleted.</summary>
    public ServiceEntry? Service(string id) =>
        Services.TryGetValue(id, out var entry) && !entry.IsDeleted ? entry : null;

    /// <summary>A check; null if it does not exist or is deleted.</summary>
    public CheckEntry? Check(string id) => Checks.TryGetValue(id, out var entry) && !entry.IsDeleted ? entry : null;

    /// <summary>The checks of a service, by ID; of the node for the empty ID.</summary>
    public IEnumerable<CheckEntry> GetChecks(string serviceId) =>
        CheckIds.Find(serviceId).Select(Check).OfType<CheckEntry>();

    /// <summary>The checks that determine a service's health: its own checks and the node's checks.</summary>
    public IEnumerable<CheckEntry> ChecksFor(string serviceId) => GetChecks(serviceId).Concat(GetChecks(""));

    /// <summary>The view with a service added, or replaced if there is one with its ID.</summary>
    public LocalView With(ServiceEntry entry)
    {
        var id = entry.Service.ID;
        var isKnown = Services.TryGetValue(id, out var present) && present.IsDeleted == entry.IsDeleted;
        return this with
        {
            HealthChanges = isKnown ? HealthChanges : HealthChanges.Add(id),
            ProxyChanges = IsSameProxy(present, entry) ? ProxyChanges : ProxyChanges.Add(id),
            ServiceSpellings = present is null ? ServiceSpellings.Move(id, null, FindLowerCase(id)) : ServiceSpellings,
            AwaitingIds = Marked(
                AwaitingIds,
                id,
                entry is { IsDeleted: false, RegisteredProxy: not null, AwaitsCentralConfig: true }
            ),
            ProxyIds = Marked(ProxyIds, id, !entry.IsDeleted && entry.RegisteredProxy is not null),
            ExposingIds = Marked(
                ExposingIds,
                id,
                entry is { IsDeleted: false, Service: { Kind: ServiceKinds.ConnectProxy, Proxy.Expose.Checks: true } }
            ),
            Services = Services.SetItem(id, entry),
            UnsyncedServices = Marked(UnsyncedServices, id, !entry.IsInSync),
        };
    }

    /// <summary>The view with a check added, or replaced if there is one with its ID.</summary>
    public LocalView With(CheckEntry entry)
    {
        var id = entry.Check.CheckID;
        var present = Checks.GetValueOrDefault(id);
        var target = FindAliased(entry);
        return this with
        {
            HealthChanges = RecordHealthChange(present, entry),
            Checks = Checks.SetItem(id, entry),
            UnsyncedChecks = Marked(UnsyncedChecks, id, !entry.IsInSync),
            DeferredOutputs = Deferred(present, entry),
            AliasIds = Marked(AliasIds, id, target is not null),
            NodeAliasIds = Marked(NodeAliasIds, id, target is not null && entry.Type is { AliasNode: not "" }),
            AliasesByTarget = AliasesByTarget.Move(id, FindAliased(present), target),
            CheckIds = CheckIds.Move(id, present?.Check.ServiceID, entry.Check.ServiceID),
            CheckSpellings = present is null ? CheckSpellings.Move(id, null, FindLowerCase(id)) : CheckSpellings,
        };
    }

    /// <summary>
    /// The view with a service and its checks marked as deleted, for anti-entropy to remove them from the catalog.
    /// </summary>
    public LocalView WithoutService(string id)
    {
        if (Service(id) is not { } entry)
        {
            return this;
        }

        var view = With(entry with { IsDeleted = true, IsInSync = false });
        return GetChecks(id).Aggregate(view, static (rest, check) => rest.WithoutCheck(check.Check.CheckID));
    }

    /// <summary>The view with a check marked as deleted, for anti-entropy to remove it from the catalog.</summary>
    public LocalView WithoutCheck(string id) =>
        Check(id) is { } entry
            ? With(entry with { IsDeleted = true, IsInSync = false, OutputDue = null, CriticalSince = null })
            : this;

    /// <summary>
    /// The view without a deleted service that was removed from the catalog, unless it was registered again meanwhile.
    /// The catalog has removed its checks with it.
    /// </summary>
    public LocalView RemoveDeleted(ServiceEntry deleted)
    {
        var id = deleted.Service.ID;
        if (!Services.TryGetValue(id, out var entry) || !entry.IsDeleted)
        {
            return this;
        }

        var view = this with
        {
            Services = Services.Remove(id),
            UnsyncedServices = UnsyncedServices.Remove(id),
            ServiceSpellings = ServiceSpellings.Move(id, FindLowerCase(id), null),
        };
        return CheckIds.Find(id).Aggregate(view, (rest, checkId) => rest.RemoveDeleted(Checks[checkId]));
    }

    /// <summary>
    /// The view without a deleted check that was removed from the catalog, unless it was registered again meanwhile.
    /// </summary>
    public LocalView RemoveDeleted(CheckEntry deleted) =>
        Checks.TryGetValue(deleted.Check.CheckID, out var entry) && entry.IsDeleted
            ? this with
            {
                Checks = Checks.Remove(deleted.Check.CheckID),
                UnsyncedChecks = UnsyncedChecks.Remove(deleted.Check.CheckID),
                DeferredOutputs = Deferred(entry, after: null),
                CheckIds = CheckIds.Move(entry.Check.CheckID, entry.Check.ServiceID, null),
                CheckSpellings = CheckSpellings.Move(entry.Check.CheckID, FindLowerCase(entry.Check.CheckID), null),
            }
            : this;

    /// <summary>
    /// The view with a service marked as in sync, unless it changed since it was sent to the catalog.
    /// </summary>
    public LocalView MarkSynced(ServiceEntry sent, string rejection = "") =>
        Services.TryGetValue(sent.Service.ID, out var entry)
        && !entry.IsDeleted
        && ReferenceEquals(entry.Service, sent.Service)
            ? With(entry with { IsInSync = true, Rejection = rejection, WithdrawnFor = null })
            : this;

    /// <summary>The view with a check marked as in sync, unless it changed since it was sent to the catalog.</summary>
    public LocalView MarkSynced(CheckEntry sent, string rejection = "") =>
        Checks.TryGetValue(sent.Check.CheckID, out var entry)
        && !entry.IsDeleted
        && ReferenceEquals(entry.Check, sent.Check)
            ? With(entry with { IsInSync = true, OutputDue = null, Rejection = rejection })
            : this;

    /// <summary>The view with the latest result of a check.</summary>
    /// <param name="id">The check.</param>
    /// <param name="registration">The registration to which the result belongs; null for the current one.</param>
    /// <param name="status">See <see cref="HealthStatus"/>.</param>
    /// <param name="output">Its output.</param>
    /// <param name="now">Time since the agent's start.</param>
    /// <param name="outputDelay">How long a change of output alone waits before it is written to the catalog.</param>
    /// <returns>The same view if nothing changed.</returns>
    public LocalView WithResult(
        string id,
        long? registration,
        string status,
        string output,
        TimeSpan now,
        TimeSpan outputDelay
    )
    {
        if (Check(id) is not { } entry || (registration is { } wanted && wanted != entry.Registration))
        {
            return this;
        }

        // A check that was registered as critical gets CriticalSince from its first result, even if that result changes
        // neither the status nor the output.
        TimeSpan? criticalSince = status == HealthStatus.Critical ? entry.CriticalSince ?? now : null;
        if (entry.Check.Status == status && entry.Check.Output == output)
        {
            return entry.HasResult && entry.CriticalSince == criticalSince
                ? this
                : With(entry with { CriticalSince = criticalSince, HasResult = true });
        }

        var changed = entry with
        {
            Check = entry.Check with { Status = status, Output = output },
            CriticalSince = criticalSince,
            HasResult = true,
        };
        // The first result is never deferred. A check that fails from the start keeps its initial status, and only its
        // output shows the cause.
        return With(
            entry.HasResult && entry.Check.Status == status && outputDelay > TimeSpan.Zero
                ? changed with
                {
                    OutputDue = entry.OutputDue ?? now + outputDelay,
                }
                : changed with
                {
                    IsInSync = false,
                    OutputDue = null,
                }
        );
    }

    /// <summary>The view with changed outputs marked as not in sync, if their delay has passed.</summary>
    public LocalView WithOutputsDue(TimeSpan now) =>
        DeferredOutputs
            .TakeWhile(it => it.Due <= now)
            .Aggregate(
                this,
                static (view, it) => view.With(view.Checks[it.Id] with { IsInSync = false, OutputDue = null })
            );

    /// <summary>When the next deferred output is due; null if there is none.</summary>
    public TimeSpan? NextOutputDue => DeferredOutputs.IsEmpty ? null : DeferredOutputs.Min.Due;

    /// <summary>Whether something has to be written to the catalog.</summary>
    public bool HasChanges => !IsNodeInSync || DueServices.Any() || DueChecks.Any();

    /// <summary>The IDs of the unsynced services that are not withheld.</summary>
    internal IEnumerable<string> DueServices => UnsyncedServices.Where(id => !IsWithheld(Services[id]));

    /// <summary>The unsynced checks that are not withheld.</summary>
    internal IEnumerable<CheckEntry> DueChecks => UnsyncedChecks.Select(id => Checks[id]).Where(it => !IsWithheld(it));

    /// <summary>
    /// Whether a withdrawn service must stay out of the catalog. The service's own token may be valid, and would then
    /// register the service without its critical check, and therefore as healthy.
    /// </summary>
    internal bool IsWithheld(ServiceEntry entry) =>
        entry is { IsDeleted: false, WithdrawnFor: { } id }
        && Check(id) is { Check.Status: HealthStatus.Critical, Rejection: not "" } cause
        && cause.Check.ServiceID == entry.Service.ID;

    /// <summary>The request for a check contains its service, so only the critical check itself is retried.</summary>
    internal bool IsWithheld(CheckEntry entry) =>
        Service(entry.Check.ServiceID) is { } owner && IsWithheld(owner) && owner.WithdrawnFor != entry.Check.CheckID;

    /// <summary>The view after the service of a critical check was removed from the catalog.</summary>
    internal LocalView MarkWithdrawn(HealthCheck cause)
    {
        if (Service(cause.ServiceID) is not { } entry)
        {
            return this;
        }

        var view = With(entry with { IsInSync = false, WithdrawnFor = cause.CheckID });
        return GetChecks(cause.ServiceID)
            .Where(it => it.Check.CheckID != cause.CheckID)
            .Aggregate(view, static (rest, check) => rest.With(check with { IsInSync = false }));
    }

    /// <summary>Compares by reference, because each registration creates a new record even for equal content.</summary>
    private static bool IsSameProxy(ServiceEntry? before, ServiceEntry after) =>
        ReferenceEquals(before?.RegisteredProxy, after.RegisteredProxy)
        && (after.RegisteredProxy is null || before?.IsDeleted == after.IsDeleted);

    private static bool IsSameHealth(CheckEntry before, CheckEntry after) =>
        before.IsDeleted == after.IsDeleted
        && before.Registration == after.Registration
        && before.Check.ServiceID == after.Check.ServiceID
        && before.Check.Status == after.Check.Status
        && (after.Check.Status == HealthStatus.Passing || before.Check.Output == after.Check.Output);

    private ImmutableSortedSet<(TimeSpan Due, string Id)> Deferred(CheckEntry? before, CheckEntry? after)
    {
        var outputs = DeferredOutputs;
        if (before?.OutputDue == after?.OutputDue)
        {
            return outputs;
        }

        outputs = before is { OutputDue: { } old } ? outputs.Remove((old, before.Check.CheckID)) : outputs;
        return after is { OutputDue: { } due } ? outputs.Add((due, after.Check.CheckID)) : outputs;
    }

    private static ImmutableSortedSet<string> Marked(ImmutableSortedSet<string> ids, string id, bool isMember) =>
        isMember ? ids.Add(id) : ids.Remove(id);

    private ChangeTrail RecordHealthChange(CheckEntry? before, CheckEntry after)
    {
        if (before is not null && IsSameHealth(before, after))
        {
            return HealthChanges;
        }

        var changes = HealthChanges.Add(after.Check.ServiceID);
        return before is not null && before.Check.ServiceID != after.Check.ServiceID
            ? changes.Add(before.Check.ServiceID)
            : changes;
    }

    private static string? FindAliased(CheckEntry? entry) =>
        entry is { IsDeleted: false, IsAlias: true } ? entry.Type?.AliasService : null;

    /// <summary>Returns null if the ID is in lower case already, which spares the index nearly all IDs.</summary>
    private static string? FindLowerCase(string id) => NameCase.Lower(id) is var lower && lower != id ? lower : null;

    private static IEnumerable<string> ListSpellings(IdIndex spellings, string id)
    {
        var lower = NameCase.Lower(id);
        return spellings.Find(lower).Append(lower);
    }
}
