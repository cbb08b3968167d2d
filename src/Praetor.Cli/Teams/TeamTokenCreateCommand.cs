using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.RestClient;

namespace Praetor.Cli.Teams;

/// <summary>Issues a token with one of a team's roles: <c>team token create</c>.</summary>
internal sealed class TeamTokenCreateCommand : TeamCommand
{
    private readonly GoFlag<string> _role;
    private readonly GoFlag<string> _name;
    private readonly GoFlag<GoDuration> _lifetime;

    public TeamTokenCreateCommand()
    {
        _role = Flags.AddString("role", "", "The `role` of the token, which is reader or member. Required.");
        _name = Flags.AddString("name", "", "The `name` of the person or program that uses the token. Required.");
        _lifetime = Flags.AddDuration(
            "expires-ttl",
            GoDuration.Zero,
            "The time after which the token expires, such as 8h. By default, it does not expire."
        );
    }

    protected override string Usage => "praetor team token create TEAM [options]";

    protected override string Description =>
        """
            Creates an ACL token for a member or a reader of a team, and prints its secret.
            The team cannot read the secret again. It requires the role team-TEAM-admin.
            For the token of a service, use "services token".

                $ praetor team token create shop -role member -name ci
            """;

    protected override string Failure => "Error creating the ACL token";

    protected override async Task<int> RunAsync(
        CommandContext context,
        ApiClient client,
        TeamScope team,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (_role.Value.Length == 0 || _name.Value.Length == 0)
        {
            return Fail(context, "Pass -role with reader or member, and -name with the user of the token.");
        }

        var grant = new TeamGrant
        {
            Role = _role.Value,
            Name = _name.Value,
            ExpirationTtl = _lifetime.Value,
        };
        var token = await client.Acl.TeamTokens.CreateAsync(team, grant, cancellationToken);
        return CommandOutcome.Changed(token.SecretID).Print(context);
    }
}
