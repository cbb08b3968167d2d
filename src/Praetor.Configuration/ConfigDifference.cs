using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;

namespace Praetor.Configuration;

/// <summary>The keys that differ between two configurations.</summary>
/// <param name="ReloadedKeys">Paths of the keys that changed and take effect now.</param>
/// <param name="RestartKeys">
/// Paths of the keys that changed and take effect only after a restart: worth a warning.
/// </param>
public sealed record ConfigDifference(IReadOnlyList<string> ReloadedKeys, IReadOnlyList<string> RestartKeys)
{
    /// <summary>
    /// Compares key by key. It ignores keys without effect, and treats an unset key as equal to its default.
    /// </summary>
    public static ConfigDifference Between(AgentConfig before, AgentConfig after)
    {
        List<ConfigKey> changed =
        [
            .. AgentKeys.Schema.Keys.Where(key =>
                key is { Standing: KeyStanding.Ordinary, Effect: KeyEffect.Yes }
                && !key.Same(before.Raw.Find(key)?.Value, after.Raw.Find(key)?.Value, after.DevMode)
            ),
        ];
        return new ConfigDifference(
            [.. changed.Where(key => key.IsReloadable).Select(key => key.Path)],
            [.. changed.Where(key => !key.IsReloadable).Select(key => key.Path)]
        );
    }
}
