using Praetor.Foundation.Flags;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Policies;

/// <summary>The flags for a policy's fields other than its name.</summary>
internal sealed class PolicyFlags(GoFlagSet flags)
{
    private const string Failure = "Error loading rules";

    private readonly GoFlag<string> _description = flags.AddString("description", "", "A description of the policy.");
    private readonly GoFlag<string> _rules = flags.AddString(
        "rules",
        "",
        "The rules in HCL or JSON, @FILE, or - for standard input."
    );
    private readonly GoFlag<IReadOnlyList<string>> _datacenters = flags.AddList(
        "valid-datacenter",
        "Limits the policy to a datacenter. May be repeated."
    );

    public async Task<AclPolicy> ApplyAsync(AclCall call, AclPolicy policy, CancellationToken cancellationToken) =>
        policy with
        {
            Description = _description.IsSet ? _description.Value : policy.Description,
            Rules =
                !_rules.IsSet ? policy.Rules
                : policy.ID.Length == 0 ? await call.LoadAsync(_rules.Value, Failure, cancellationToken)
                : await call.LoadReplacementAsync(_rules.Value, Failure, cancellationToken),
            Datacenters = _datacenters.IsSet ? _datacenters.Value : policy.Datacenters,
        };
}
