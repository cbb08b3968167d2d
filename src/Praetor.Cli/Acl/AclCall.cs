using Praetor.Cli.Running;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.RestClient;
using Praetor.RestClient.Acl;

namespace Praetor.Cli.Acl;

/// <summary>
/// The context of one run of an <see cref="AclCommand"/>. It expands ID prefixes and loads file arguments.
/// </summary>
internal sealed record AclCall(CommandContext Context, AclApi Api, ReadOptions Reading)
{
    private const int IdLength = 36;

    /// <summary>The argument itself, a file for <c>@FILE</c>, or standard input for <c>-</c>.</summary>
    public async Task<string> LoadAsync(string argument, string failure, CancellationToken cancellationToken)
    {
        var (text, error) = await DataArgument.ReadTextAsync(Context, argument, cancellationToken);
        return text ?? throw new CommandException($"{failure}: {error}");
    }

    /// <summary>
    /// Loads a value that replaces a stored value. It rejects a blank file or blank input, which is what a failed
    /// pipeline produces.
    /// </summary>
    public async Task<string> LoadReplacementAsync(string argument, string failure, CancellationToken cancellationToken)
    {
        var text = await LoadAsync(argument, failure, cancellationToken);
        return argument is "-" or ['@', ..] && string.IsNullOrWhiteSpace(text)
            ? throw new CommandException(
                $"{failure}: The input is empty. To remove the stored value, pass \"\" instead of {argument}"
            )
            : text;
    }

    public Task<string> TokenIdAsync(string prefix, CancellationToken cancellationToken) =>
        CompleteAsync(
            "token",
            Api.Tokens,
            static token => token.AccessorID,
            prefix == "anonymous" ? ReservedAclIds.AnonymousAccessor : prefix,
            cancellationToken
        );

    public Task<string> PolicyIdAsync(string prefix, CancellationToken cancellationToken) =>
        prefix switch
        {
            "global-management" => Task.FromResult(ReservedAclIds.ManagementPolicy),
            "builtin/global-read-only" => Task.FromResult(ReservedAclIds.ReadOnlyPolicy),
            _ => CompleteAsync("policy", Api.Policies, static policy => policy.ID, prefix, cancellationToken),
        };

    public Task<string> RoleIdAsync(string prefix, CancellationToken cancellationToken) =>
        CompleteAsync("role", Api.Roles, static role => role.ID, prefix, cancellationToken);

    public Task<string> BindingRuleIdAsync(string prefix, CancellationToken cancellationToken) =>
        CompleteAsync("rule", Api.BindingRules, static rule => rule.ID, prefix, cancellationToken);

    /// <summary>
    /// An empty prefix matches nothing, so that an unset shell variable does not choose the only object.
    /// </summary>
    private async Task<string> CompleteAsync<T>(
        string noun,
        AclObjectApi<T> objects,
        Func<T, string> idOf,
        string prefix,
        CancellationToken cancellationToken
    )
        where T : class, IJsonRecord<T>
    {
        if (prefix.Length == IdLength)
        {
            return prefix;
        }

        var ids = (await objects.ListAsync(Reading, cancellationToken)).Select(idOf);
        return ids.Where(id => prefix.Length > 0 && id.StartsWith(prefix, StringComparison.Ordinal)).ToList() switch
        {
            [var id] => id,
            [] when noun == "rule" => throw new ApiException($"no such rule ID with prefix: {prefix}: ACL not found"),
            [] => throw new ApiException($"No such {noun} ID with prefix: {prefix}"),
            _ => throw new ApiException($"Partial {noun} ID is not unique"),
        };
    }
}
