using Praetor.Renderer.Settings;
using Praetor.Renderer.Vault;
using Praetor.RestClient;
using Praetor.RestClient.Requests;

namespace Praetor.Renderer.Queries;

/// <summary>The clients and the settings that queries use. Many queries may use it concurrently.</summary>
internal sealed class Servers : IDisposable
{
    // The timeout in addition to the blocking time. Without it, a hanging server would look like a server without
    // changes.
    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromMinutes(1);

    /// <param name="before">The instance from before a reload, or null at startup.</param>
    /// <exception cref="ApiException">
    /// An address is wrong, or a file with a token or a certificate cannot be read.
    /// </exception>
    public Servers(SettingValues values, ClientSettings consul, TimeProvider time, Servers? before)
    {
        (Settings, Time) = (values, time);
        Consul = new ApiClient(consul);
        Nomad = new ApiTransport(ServerSettings.ForNomad(values), handler: null);
        Vault = new VaultAccess(values, time, before?.Vault);
        Blocking = (values.Duration("max_stale"), values.Duration("block_query_wait"));
    }

    public SettingValues Settings { get; }

    public TimeProvider Time { get; }

    public ApiClient Consul { get; }

    public ApiTransport Nomad { get; }

    public VaultAccess Vault { get; }

    /// <summary>The settings <c>max_stale</c> and <c>block_query_wait</c>.</summary>
    public (TimeSpan StaleMax, TimeSpan Wait) Blocking { get; }

    /// <summary>False after the agent has said that ACLs are disabled. A race only causes an additional request.</summary>
    public bool MayHaveAcls { get; set; } = true;

    /// <summary>Sends a request, and returns the response whatever its status.</summary>
    /// <param name="wait">How long the server may hold the request, without its jitter.</param>
    /// <exception cref="ApiException">The request fails or times out.</exception>
    public static async Task<ApiResponse> SendAsync(
        ApiTransport transport,
        ApiRequest request,
        TimeSpan wait,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        using var deadline = new CancellationTokenSource(wait + (wait / 16) + ResponseTimeMax, time);
        using var cancelled = cancellationToken.Register(deadline.Cancel);
        try
        {
            return await transport.SendAsync(request, deadline.Token);
        }
        catch (OperationCanceledException late) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ApiException($"{request.Method} {request.Target()}: i/o timeout", late);
        }
    }

    /// <summary>Sends a non-blocking request to Consul.</summary>
    /// <exception cref="ApiException">The request fails or times out.</exception>
    public Task<ApiResponse> QueryConsulAsync(ApiRequest request, CancellationToken cancellationToken) =>
        SendAsync(Consul.Transport, request, TimeSpan.Zero, Time, cancellationToken);

    public void Dispose()
    {
        Consul.Dispose();
        Nomad.Dispose();
        Vault.Dispose();
    }
}
