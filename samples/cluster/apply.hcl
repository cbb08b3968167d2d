datacenter = "dc1"
covers     = ["config/service-defaults/orders", "config/service-intentions/orders", "kv/shop/Prices/"]
