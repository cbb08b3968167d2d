using Praetor.Apply.Types;
using Praetor.Cli.Running;
using Praetor.Foundation.Limits;

namespace Praetor.Apply;

/// <summary>Compares a directory with a cluster's state, checks the changes, and puts them into a valid order.</summary>
internal sealed class Planner(ClusterState state)
{
    private const int UsersShownMax = 10;

    private readonly StateDirectory _directory = state.Directory;
    private readonly Problems _problems = state.Problems;

    /// <param name="willWrite">Whether an unknown secret is an error. A preview may lack the secrets.</param>
    /// <exception cref="CommandException">A change is invalid, or no order works.</exception>
    public Plan CreatePlan(bool willWrite)
    {
        List<Change> changes =
        [
            .. _directory.Objects.Values.Select(it => Compare(it, willWrite)).OfType<Change>(),
            .. from pruned in _directory.Pruned.Values
            let stored = state.Objects.GetValueOrDefault(pruned.Key)
            where stored is not null && IsManageable(pruned, stored)
            select new Change(stored with { File = pruned.File }, stored, IsDeletion: true),
        ];
        foreach (var change in changes.Where(static it => !it.IsDeletion))
        {
            CheckWrite(change, willWrite);
        }

        foreach (var policy in _directory.Objects.Values.Where(static it => it.Type == ObjectType.Policies))
        {
            PolicyType.WarnOfUnknownKeys(policy, _problems);
        }

        CheckLinks(changes);
        _problems.RequireNoErrors();
        var stages = Order(changes);
        _problems.RequireNoErrors();
        return new Plan(stages, [.. state.ListUnnamed().Where(static it => it.Exemption is null)]);
    }

    private Change? Compare(ManagedObject file, bool willWrite)
    {
        if (!state.Objects.TryGetValue(file.Key, out var stored))
        {
            return new Change(file, null);
        }

        // A secret that is hidden on either side counts as equal.
        var wanted = Secrets.Fill(file, stored);
        if (IsManageable(file, stored) && !file.Type.IsSame(wanted, Secrets.Fill(stored, wanted)))
        {
            return new Change(wanted, stored);
        }

        if (willWrite && Secrets.FindHidden(stored) is { } field && Secrets.FindHidden(file) is null)
        {
            _problems.AddWarning(
                file.File,
                $"{field} is not written, because this token cannot read the stored value. To change it, use a token with acl:write"
            );
        }

        return null;
    }

    private bool IsManageable(ManagedObject named, ManagedObject stored)
    {
        if (stored.Exemption is { } reason)
        {
            _problems.AddError(named.File, $"{stored.Path} {reason}, so it cannot be written or deleted from here");
        }

        return stored.Exemption is null;
    }

    private void CheckWrite(Change change, bool willWrite)
    {
        var item = change.Subject;
        if (item.Type.Validate(item, change.Stored) is { } fault)
        {
            _problems.AddError(item.File, Secrets.Redact(fault, item));
        }

        // The limit is a setting of the agent, which a token may be unable to read.
        if (item.Value.Length > SizeLimits.Requests.KvValueBytes)
        {
            _problems.AddWarning(
                item.File,
                "the value is larger than 512 KiB. The agent rejects it unless kv_max_value_size is higher"
            );
        }

        if (item.Entry is { } entry && state.MissingKinds.Contains(entry.Kind))
        {
            _problems.AddError(item.File, $"the servers do not support the kind {entry.Kind}");
        }

        if (Secrets.FindHidden(item) is not { } field)
        {
            return;
        }

        var text =
            $"{field} is <hidden>, but the cluster has no value that this token can read. Apply the real secret once";
        if (willWrite)
        {
            _problems.AddError(item.File, text);
        }
        else if (change.Stored is null && !state.IsOffline)
        {
            _problems.AddWarning(item.File, text);
        }
    }

    /// <summary>A token that loses a policy does not get it back when the policy is created again.</summary>
    private void CheckLinks(List<Change> changes)
    {
        var links = (
            from role in _directory.Objects.Values.Concat(
                state.Objects.Values.Where(it => !_directory.Objects.ContainsKey(it.Key))
            )
            where role.Type == ObjectType.Roles && !_directory.Pruned.ContainsKey(role.Key)
            from policy in RoleType.ListPolicies(role)
            select (Role: role, Policy: policy)
        ).ToList();
        foreach (var (role, policy) in links.Where(it => it.Role.File.Length > 0 && IsMissing(it.Policy)))
        {
            _problems.AddError(role.File, $"the role links to {policy.Path}, which does not exist and has no file");
        }

        var roles = links.ToLookup(static it => it.Policy.Key, static it => it.Role.Path);
        foreach (var item in changes.Where(static it => it.IsDeletion).Select(static it => it.Subject))
        {
            var tokens = state.Tokens.GetValueOrDefault(item.Key) ?? [];
            List<string> users = [.. roles[item.Key], .. tokens.Select(static it => $"the token {it}")];
            if (users.Count > 0)
            {
                var more = users.Count > UsersShownMax ? $" and {users.Count - UsersShownMax} more" : "";
                _problems.AddError(
                    item.File,
                    $"{item.Path} is still used by {string.Join(", ", users.Take(UsersShownMax))}{more}. Remove those links first"
                );
            }
        }
    }

    private bool IsMissing(ManagedObject policy) =>
        !_directory.Objects.ContainsKey(policy.Key)
        && !state.Objects.ContainsKey(policy.Key)
        && (!state.IsOffline || (state.Covers.Includes(policy) && !PolicyType.HasBuiltInName(policy)));

    private List<Stage> Order(List<Change> changes)
    {
        var groups = changes.ToLookup(static it => (it.Subject.Type, it.IsDeletion));
        var stages = new List<Stage>();
        foreach (var type in ObjectType.All)
        {
            stages.AddRange(
                type == ObjectType.Config
                    ? new EntryOrder(state).Arrange([.. groups[(type, false)], .. groups[(type, true)]])
                    : [type.Arrange([.. groups[(type, false)]])]
            );
        }

        var deleting = ObjectType.All.Reverse().Where(static it => it != ObjectType.Config);
        stages.AddRange(deleting.Select(type => type.Arrange([.. groups[(type, true)]])));
        return stages;
    }
}
