using Microsoft.Extensions.Logging;
using Praetor.Acl.Rules;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.State;

namespace Praetor.Server.Acl.Objects;

/// <summary>The leader task that creates the missing built-in ACL policies and tokens.</summary>
/// <remarks>
/// In the primary datacenter, the task writes the built-in policies, then the token of
/// <c>acl.tokens.initial_management</c>, and then the anonymous token. As in Consul, it runs after each election and
/// each restore. It therefore recreates a deleted initial management token that is still in the configuration.
/// </remarks>
internal sealed partial class AclInitialisation(
    Proposals proposals,
    StateStore store,
    TokenWriter writer,
    ServerSettings settings,
    TimeProvider time,
    ILogger<AclInitialisation> logger
)
{
    private long? _initialisedEpoch;

    /// <summary>The built-in policies, in the order in which they are written.</summary>
    public static IReadOnlyList<AclPolicy> Policies { get; } =
    [
        new()
        {
            ID = BuiltinPolicies.ReadOnlyId,
            Name = BuiltinPolicies.ReadOnlyName,
            Description = "A built-in policy that grants read-only access to all Consul features",
            Rules = BuiltinPolicies.ReadOnlyRules,
        },
        new()
        {
            ID = BuiltinPolicies.ManagementId,
            Name = BuiltinPolicies.ManagementName,
            Description = "A built-in policy that grants read and write access to all Consul features",
            Rules = BuiltinPolicies.ManagementRules,
        },
    ];

    /// <summary>
    /// Whether the state has the built-in policies and tokens. Until then, requests that need them are held as during
    /// an election.
    /// </summary>
    public static bool IsDone(StateView view) => view.AclTokenBySecret(AnonymousToken.Secret) is not null;

    /// <summary>
    /// Whether a secondary datacenter has completed its first policy replication, which writes the management policy
    /// last.
    /// </summary>
    public static bool HasCopiedPolicies(StateView view) =>
        view.AclPolicyById(BuiltinPolicies.ManagementId) is not null;

    public void AddTo(LeaderTasks tasks) => tasks.AddRounds(RoundAsync, reset: () => _initialisedEpoch = null);

    /// <summary>After an error the next round tries again.</summary>
    private async ValueTask RoundAsync(CancellationToken cancellationToken)
    {
        if (
            !settings.Acl.Enabled
            || !settings.IsPrimary
            || store.View() is var view && view.Version.Epoch == _initialisedEpoch
        )
        {
            return;
        }

        var error =
            await WritePoliciesAsync(view, cancellationToken)
            ?? await WriteManagementAsync(view, cancellationToken)
            ?? await WriteAnonymousAsync(view, cancellationToken);
        if (error is null)
        {
            _initialisedEpoch = view.Version.Epoch;
        }
        else
        {
            LogFailed(logger, error.Text);
        }
    }

    private async ValueTask<RpcError?> WritePoliciesAsync(StateView view, CancellationToken cancellationToken)
    {
        foreach (var builtin in Policies)
        {
            // Keep another version's rules if they suffice. A Consul server in a secondary datacenter replicates no
            // policy at all while the rules of the management policy differ from its own.
            var stored = view.AclPolicyById(builtin.ID);
            if (stored is not null && BuiltinPolicies.GrantsAll(stored.Rules, builtin.Rules))
            {
                continue;
            }

            // Keep an operator's name and description.
            var policy = (stored ?? builtin) with
            {
                Rules = builtin.Rules,
            };
            var entry = new AclPolicySetEntry { Policies = [policy.Hashed()] };
            if (
                await proposals.WriteAsync(MessageType.AclPolicySet, entry, CommandAuthor.None, cancellationToken) is
                { } error
            )
            {
                return error;
            }

            LogCreated(logger, $"'{builtin.Name}' policy");
        }

        return null;
    }

    private async ValueTask<RpcError?> WriteManagementAsync(StateView view, CancellationToken cancellationToken)
    {
        var secret = settings.Acl.InitialManagement;
        if (secret is "" or AnonymousToken.Secret || view.AclTokenBySecret(secret) is not null)
        {
            return null;
        }

        var token = writer.Management("Initial Management Token", secret);
        var error = await (
            view.AclBootstrapIndex == 0
                ? proposals.WriteAsync(
                    MessageType.AclBootstrap,
                    new AclBootstrapEntry { Token = token },
                    CommandAuthor.None,
                    cancellationToken
                )
                : WriteAsync(token, cancellationToken)
        );
        return Logged(error, "initial management token from configuration");
    }

    private async ValueTask<RpcError?> WriteAnonymousAsync(StateView view, CancellationToken cancellationToken)
    {
        var token = new AclToken
        {
            AccessorID = AnonymousToken.AccessorId,
            SecretID = AnonymousToken.Secret,
            Description = "Anonymous Token",
            CreateTime = GoTime.From(time.GetUtcNow()),
        };
        return IsDone(view)
            ? null
            : Logged(await WriteAsync(token.Hashed(), cancellationToken), "anonymous token from configuration");
    }

    private ValueTask<RpcError?> WriteAsync(AclToken token, CancellationToken cancellationToken) =>
        proposals.WriteAsync(
            MessageType.AclTokenSet,
            new AclTokenSetEntry { Tokens = [token] },
            CommandAuthor.None,
            cancellationToken
        );

    private RpcError? Logged(RpcError? error, string what)
    {
        if (error is null)
        {
            LogCreated(logger, what);
        }

        return error;
    }

    [LoggerMessage(LogLevel.Information, "Created ACL {What}")]
    private static partial void LogCreated(ILogger logger, string what);

    [LoggerMessage(LogLevel.Warning, "could not initialize the ACL system, will retry: error={Error}")]
    private static partial void LogFailed(ILogger logger, string error);
}
