using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Acl;

/// <summary><c>-id</c> and <c>-name</c>, which select a policy or a role. The ID takes precedence.</summary>
/// <param name="missing">The error if neither is given.</param>
internal sealed class IdOrNameFlags(GoFlagSet flags, string missing = "Must specify either the -id or -name parameters")
{
    public GoFlag<string> Id { get; } = flags.AddString("id", "", "The ID, or a unique prefix of it.");

    public GoFlag<string> Name { get; } = flags.AddString("name", "", "The name.");

    /// <summary>Throws if neither flag was given.</summary>
    public bool IsByName =>
        Id.Value.Length + Name.Value.Length > 0 ? Id.Value.Length == 0 : throw new CommandException(missing);

    public async Task<string> PolicyIdAsync(AclCall call, CancellationToken cancellationToken)
    {
        const string Failure = "Error determining policy ID";
        if (!IsByName)
        {
            return await call.PolicyIdAsync(Id.Value, cancellationToken).OrFailAsync(Failure);
        }

        var policy = await call
            .Api.Policies.FindByNameAsync(Name.Value, call.Reading, cancellationToken)
            .OrFailAsync(Failure);
        return policy?.ID ?? throw new CommandException($"{Failure}: No such policy with name: {Name.Value}");
    }

    public async Task<string> RoleIdAsync(AclCall call, CancellationToken cancellationToken)
    {
        const string Failure = "Error determining role ID";
        if (!IsByName)
        {
            return await call.RoleIdAsync(Id.Value, cancellationToken).OrFailAsync(Failure);
        }

        var role = await call
            .Api.Roles.FindByNameAsync(Name.Value, call.Reading, cancellationToken)
            .OrFailAsync(Failure);
        return role?.ID ?? throw new CommandException($"{Failure}: No such role with name {Name.Value}");
    }
}
