using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Acl.Tokens;

/// <summary>
/// A flag such as <c>-merge-policies</c>. Decides whether an update of a token keeps the stored entries of one kind.
/// </summary>
/// <param name="replacing">
/// The names of the flags that replace these entries. Each exists with <c>append-</c> too.
/// </param>
/// <param name="isOfIdentities">
/// As in Consul, an update keeps identities only if it merges or appends them, and their merge flags print no
/// deprecation warning. Policies and roles are kept unless replacements are given.
/// </param>
internal sealed class MergeFlag(GoFlagSet flags, string name, string[] replacing, bool isOfIdentities = false)
{
    private readonly GoFlag<bool> _merge = flags.AddBool(name, false, $"Deprecated: use -append-{replacing[0]}.");

    public IReadOnlyList<T> Kept<T>(AclCall call, IReadOnlyList<T> stored)
    {
        var appending = replacing.Select(static flag => "append-" + flag).ToArray();
        if (IsAnySet(replacing) && IsAnySet(appending))
        {
            throw new CommandException(
                $"Cannot combine the use of {string.Join('/', replacing)} flags with append- variants."
            );
        }

        if (isOfIdentities)
        {
            return _merge.Value || IsAnySet(appending) ? stored : [];
        }

        if (_merge.Value)
        {
            call.Context.Error.WriteLine(
                $"{_merge.Name} is deprecated and will be removed in a future Consul version. "
                    + $"Use `{string.Join("` or `", appending)}` instead."
            );
        }

        return IsAnySet(replacing) && !_merge.Value ? [] : stored;
    }

    private bool IsAnySet(string[] names) => flags.Flags.Any(flag => flag.IsSet && names.Contains(flag.Name));
}
