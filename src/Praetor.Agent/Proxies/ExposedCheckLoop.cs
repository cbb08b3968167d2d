using Praetor.Agent.Local;
using Praetor.Foundation.Loops;

namespace Praetor.Agent.Proxies;

/// <summary>
/// Keeps <see cref="LocalView.Exposed"/> in step with the sidecars and checks. Config entries can enable
/// <c>Expose.Checks</c> at any time.
/// </summary>
internal sealed class ExposedCheckLoop(LocalState local, (int Min, int Max) ports, TimeProvider time)
{
    /// <summary>
    /// Updates the exposed checks now, so that they have their ports when a registration returns. Thread-safe.
    /// </summary>
    /// <remarks>
    /// Does nothing during a reload, which removes checks and adds them again. The checks would otherwise get new
    /// ports.
    /// </remarks>
    public void Update() =>
        local.Change(view => IsNeeded(view) && !local.IsPaused ? ExposedChecks.Update(view, ports) : view);

    /// <summary>Updates the exposed checks after each change. It sleeps while no sidecar exposes checks.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var wake = new WakeSignal(time);
        local.Changed += OnChanged;
        try
        {
            while (true)
            {
                Update();
                await wake.WaitAsync(TimeSpan.MaxValue, stopping);
            }
        }
        finally
        {
            local.Changed -= OnChanged;
        }

        void OnChanged()
        {
            if (IsNeeded(local.View))
            {
                wake.Raise();
            }
        }
    }

    private static bool IsNeeded(LocalView view) => !view.ExposingIds.IsEmpty || !view.Exposed.IsEmpty;
}
