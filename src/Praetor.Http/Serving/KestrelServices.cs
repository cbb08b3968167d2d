using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Praetor.Http.Serving;

/// <summary>
/// Kestrel with the services that it registers for itself, and without a host. Its public constructor offers no way to
/// replace the memory pool, see <see cref="ConnectionMemory"/>.
/// </summary>
internal static class KestrelServices
{
    public static ServiceProvider Create(
        Action<KestrelServerOptions> configure,
        ApiSettings settings,
        ILoggerFactory loggers
    )
    {
        var services = new ServiceCollection();
        services.AddSingleton(loggers).AddLogging().AddMetrics();
        services.AddSingleton(new System.Diagnostics.DiagnosticListener("Praetor.Http"));
        services.AddSingleton<System.Diagnostics.DiagnosticSource>(provider =>
            provider.GetRequiredService<System.Diagnostics.DiagnosticListener>()
        );
        new Registration(services).UseKestrelCore();
        services.AddSingleton<IMemoryPoolFactory<byte>, ConnectionMemory>();
        services.RemoveAll<IConnectionListenerFactory>();
        services.AddSingleton<IConnectionListenerFactory>(provider => new LimitedTransport(
            new SocketTransportFactory(provider.GetRequiredService<IOptions<SocketTransportOptions>>(), loggers),
            settings
        ));
        services.Configure<SocketTransportOptions>(static sockets =>
        {
            // The thread that writes a response also sends it. Otherwise the responses to a thousand woken clients
            // would all be buffered before the first is sent. Requests still run on the thread pool, and never on the
            // thread that polls the sockets.
            sockets.UnsafePreferInlineScheduling = true;
            sockets.MaxWriteBufferSize = 16 * 1024;

            // A request that waits in the fair queue leaves the rest of its body in the kernel.
            sockets.MaxReadBufferSize = 32 * 1024;
            sockets.CreateBoundListenSocket = ListeningSocket.Bind;
        });
        services.Configure(configure);
        return services.BuildServiceProvider();
    }

    /// <summary>Kestrel registers its services through this interface of a host.</summary>
    private sealed class Registration(IServiceCollection services) : IWebHostBuilder
    {
        public IWebHostBuilder ConfigureServices(Action<IServiceCollection> configureServices)
        {
            configureServices(services);
            return this;
        }

        public IWebHostBuilder ConfigureServices(Action<WebHostBuilderContext, IServiceCollection> configureServices) =>
            throw new NotSupportedException();

        public IWebHostBuilder ConfigureAppConfiguration(
            Action<WebHostBuilderContext, IConfigurationBuilder> configureDelegate
        ) => throw new NotSupportedException();

        public IWebHostBuilder UseSetting(string key, string? value) => throw new NotSupportedException();

        public string? GetSetting(string key) => null;

#pragma warning disable ASPDEPR008 // The interface of the framework still has it; it is not called here.
        public IWebHost Build() => throw new NotSupportedException();
#pragma warning restore ASPDEPR008
    }
}
